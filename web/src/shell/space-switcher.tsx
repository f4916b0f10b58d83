import { useGet } from "../api/queries";
import { ErrorNotice } from "../components/loading/error-notice";
import { Menu } from "../components/overlay/menu";
import { Icon } from "../components/picture/icon";
import { messages } from "../i18n/messages";

const text = messages<typeof import("../i18n/common.en.json")>("common");

/** The menu in the header that lists the user's spaces. */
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

/** Loads the spaces whenever the menu opens. The link to all spaces comes first, so that loading does not move it. */
function Spaces() {
  const { data, problem, reload } = useGet("/api/v1/users/me/spaces", { query: { limit: 100 } });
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
          <ErrorNotice problem={problem} reload={reload} />
        </li>
      )}
    </>
  );
}
