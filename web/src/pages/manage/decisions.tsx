import "../../common";
import type { Schemas } from "../../api/types";
import { useList } from "../../api/use";
import { List } from "../../parts/list/list";
import { later } from "../../parts/loading/later";
import { Skeleton } from "../../parts/loading/skeleton";
import { Section } from "../../parts/page/page";
import type { PageProps } from "../../shell/router";
import { words } from "../../words/words";
import { Manage } from "./frame";

const text = words<typeof import("../../words/manage-decisions.en.json")>("manage-decisions");
const DecisionCard = later(
  () => import("./decisions/card"),
  ["actions", "proposal", "rules"],
  <Skeleton rows={1} lines={3} />,
);
const STATES = ["QUEUED", "CHALLENGE", "EXECUTED_WITH_ERRORS"] as const;

/** Decisions that are to be carried out: by people, by the platform, or not at all if somebody stops them. */
export default function Decisions({ params: { slug = "" } }: PageProps) {
  return (
    <Manage slug={slug} part="decisions">
      {({ space }) =>
        STATES.map((state) => (
          <Section key={state} title={text(state)}>
            <Decided spaceId={space.id} state={state} />
          </Section>
        ))
      }
    </Manage>
  );
}

function Decided({ spaceId, state }: { spaceId: string; state: Schemas["ProposalState"] & (typeof STATES)[number] }) {
  const found = useList("/api/v1/proposals", { query: { spaceId, state, limit: 10 } });
  return (
    <List of={found} keyOf={({ id }) => id} lines={3} empty={<p class="quiet">{text(`${state}.none`)}</p>} isPlain>
      {({ id }) => <DecisionCard id={id} />}
    </List>
  );
}
