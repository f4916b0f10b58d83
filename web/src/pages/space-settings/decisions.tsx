import { useList } from "../../api/queries";
import { EmptyState } from "../../components/list/empty-state";
import { PagedList } from "../../components/list/paged-list";
import { lazy } from "../../components/loading/lazy";
import { Skeleton } from "../../components/loading/skeleton";
import { Section } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { SpaceSettingsLayout } from "./layout";

const text = messages<typeof import("../../i18n/manage-decisions.en.json")>("manage-decisions");
const DecisionCard = lazy(
  () => import("./decisions/decision-card"),
  ["actions", "proposal", "rules"],
  <Skeleton rows={1} lines={3} />,
);

/** The page that lists a space's accepted proposals whose actions are queued, can be vetoed, or have failed. */
export default function DecisionsPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceSettingsLayout slug={slug} part="decisions">
      {({ space }) => <Decisions spaceId={space.id} />}
    </SpaceSettingsLayout>
  );
}

function useDecisions(spaceId: string, state: "QUEUED" | "CHALLENGE" | "EXECUTED_WITH_ERRORS") {
  return { state, found: useList("/api/v1/proposals", { query: { spaceId, state, limit: 10 } }) };
}

function Decisions({ spaceId }: { spaceId: string }) {
  const lists = [
    useDecisions(spaceId, "QUEUED"),
    useDecisions(spaceId, "CHALLENGE"),
    useDecisions(spaceId, "EXECUTED_WITH_ERRORS"),
  ].filter(({ found }) => found.data?.length !== 0);
  return (
    <>
      {lists.length === 0 && <EmptyState title={text("none")} />}
      {lists.map(({ state, found }) => (
        <Section key={state} title={text(state)}>
          <PagedList of={found} lines={3} empty={null} isPlain>
            {({ id }) => <DecisionCard id={id} />}
          </PagedList>
        </Section>
      ))}
    </>
  );
}
