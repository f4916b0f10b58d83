import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { Page } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { DraftList } from "./draft/draft-list";
import { DraftPanel } from "./draft-panel";
import { publishBlocker } from "./publish/publish-blockers";

const text = messages<typeof import("../../i18n/write.en.json")>("write");

interface Props {
  member: Schemas["OwnSpace"];
  /** Whether there are other spaces to write in. */
  canChange: boolean;
  query: URLSearchParams;
}

/** The page for a new proposal in one space: its form, or the reason why the user may not propose there. */
export function NewProposal({ member, canChange, query }: Props) {
  const corrects = query.get("correct");
  const id = corrects ?? query.get("copy");
  const source = useGet(id ? "/api/v1/proposals/{id}" : null, { path: { id: id ?? "" } });
  const { space } = member;
  const settings = useGet("/api/v1/spaces/{idOrSlug}/settings", { path: { idOrSlug: space.id } });
  const proposing = settings.data?.settings.proposing;
  const hasCap = proposing?.openPerAuthor != null || proposing?.perAuthorPerDay != null;
  // Needed only if the space limits proposals per author.
  const mine = useGet(hasCap ? "/api/v1/proposals" : null, {
    query: { authorId: "me", spaceId: space.id, limit: 100 },
  });
  const above = (
    <>
      <span dir="auto">{space.name}</span> {canChange && !id && <a href="/write">{text("elsewhere")}</a>}
    </>
  );
  return (
    <Page title={text(corrects ? "correct" : "begin")} above={above} narrow>
      <Await of={settings} fallback={<Skeleton rows={2} lines={3} />}>
        {({ settings: rules }) => {
          if (hasCap && mine.data === null && mine.problem === null) {
            return <Skeleton rows={2} lines={3} />;
          }
          // Count the original as canceled, because it is withdrawn before its correction is published.
          const others = mine.data?.items.map((one) =>
            one.id === corrects ? { ...one, state: "CANCELED" as const } : one,
          );
          const reason = publishBlocker(member, rules, others ?? []);
          if (reason) {
            return (
              <Notice remedy={<ButtonLink kind="small" label={text("not.space")} href={`/s/${space.slug}`} />}>
                {reason}
              </Notice>
            );
          }
          const form = <DraftPanel {...{ space, member, corrects }} settings={rules} source={source.data} />;
          return id ? (
            <Await of={source} fallback={<Skeleton rows={2} lines={3} />}>
              {() => form}
            </Await>
          ) : (
            form
          );
        }}
      </Await>
      <DraftList />
    </Page>
  );
}
