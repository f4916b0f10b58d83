import { useGet } from "../api/use";
import { Failure } from "../parts/loading/failure";
import { Icon } from "../parts/picture/icon";
import { Menu } from "../parts/window/menu";
import { words } from "../words/words";

const text = words<typeof import("../words/common.en.json")>("common");

/** A menu in the header that leads to each of the reader's spaces. */
export function SpaceSwitcher() {
  return (
    <Menu
      button={
        <>
          {text("spaces")}
          <Icon name="down" />
        </>
      }
    >
      {() => <Spaces />}
    </Menu>
  );
}

/** Read each time the menu opens. The link to all spaces comes first, so that it stays in place when they arrive. */
function Spaces() {
  const { data, problem, again } = useGet("/api/v1/users/me/spaces", { query: { limit: 100 } });
  const current = /^\/s\/([^/]+)/.exec(location.pathname)?.[1];
  return (
    <>
      <li>
        <a href="/spaces">{text("spaces.all")}</a>
      </li>
      {data?.items.length !== 0 && <li class="menu-head">{text(data || problem ? "spaces.mine" : "loading")}</li>}
      {data?.items.map(({ space: { slug, name } }) => (
        <li key={slug}>
          <a href={`/s/${slug}`} aria-current={slug === current || undefined}>
            <bdi>{name}</bdi>
            {slug === current && <Icon name="check" />}
          </a>
        </li>
      ))}
      {problem && !data && (
        <li>
          <Failure problem={problem} again={again} />
        </li>
      )}
    </>
  );
}
