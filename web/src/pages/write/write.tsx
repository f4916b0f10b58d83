import { RequireSignIn } from "../../account/require-sign-in";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { EmptyState } from "../../components/list/empty-state";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { Page, Section } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { DraftList } from "./draft/draft-list";
import { NewProposal } from "./new-proposal";

const text = messages<typeof import("../../i18n/write.en.json")>("write");

/** The page that starts a new proposal: the user picks a space, and then writes the text. */
export default function WritePage({ query }: PageProps) {
  return <RequireSignIn title={text("begin")}>{() => <SpaceOrForm query={query} />}</RequireSignIn>;
}

function SpaceOrForm({ query }: Pick<PageProps, "query">) {
  const wanted = query.get("space");
  const mine = useGet("/api/v1/users/me/spaces");
  const spaces = mine.data?.items ?? [];
  const chosen =
    spaces.length === 1 && wanted === null
      ? spaces[0]
      : spaces.find(({ space }) => space.slug === wanted || space.id === wanted);
  if (chosen) {
    return <NewProposal member={chosen} query={query} canChange={spaces.length > 1} />;
  }
  return (
    <Page title={text("begin")} narrow>
      <Await of={mine} fallback={<Skeleton rows={4} lines={1} />}>
        {({ items }) =>
          items.length === 0 ? (
            <NoSpaces />
          ) : (
            <>
              {wanted && <Notice>{text("not.member")}</Notice>}
              <SpaceChooser of={items} />
              <DraftList />
            </>
          )
        }
      </Await>
    </Page>
  );
}

/** Lists all of the user's spaces. The next step checks whether they may propose there. */
function SpaceChooser({ of }: { of: readonly Schemas["OwnSpace"][] }) {
  return (
    <Section title={text("where")}>
      <ul class="cards choose-space">
        {of.map(({ space }) => (
          <li key={space.id} class="card">
            <h3 dir="auto">
              <a href={`/write?space=${encodeURIComponent(space.slug)}`}>{space.name}</a>
            </h3>
            <p class="quiet small" dir="auto">
              {space.about}
            </p>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function NoSpaces() {
  return (
    <EmptyState icon="people" title={text("nowhere")}>
      <p class="row">
        <ButtonLink kind="primary" label={text("nowhere.find")} href="/spaces" />
        <ButtonLink label={text("nowhere.found")} href="/spaces/new" />
      </p>
    </EmptyState>
  );
}
