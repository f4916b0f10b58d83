import { useGet } from "../../../api/queries";
import { useRecentSpaceOverview } from "../../../api/space-overview";
import type { Schemas } from "../../../api/types";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { ExecutionList } from "../../proposal/actions/actions-section";
import { useProposalContext } from "../../proposal/proposal-context";
import { StopButton } from "../../proposal/stop-button";

/** An accepted proposal with its actions, and buttons to mark them as done, retry them, or stop them. */
export default function DecisionCard({ id }: { id: string }) {
  const proposal = useGet("/api/v1/proposals/{id}", { path: { id } });
  return (
    <div class="stack decision">
      <Await of={proposal} fallback={<Skeleton rows={1} lines={3} />}>
        {(found) => <Decision proposal={found} reload={proposal.reload} />}
      </Await>
    </div>
  );
}

function Decision({ proposal, reload }: { proposal: Schemas["Proposal"]; reload(): void }) {
  const context = useProposalContext(proposal, useRecentSpaceOverview(proposal.spaceId));
  const stopActions = context.kind.stopActions(context);
  return (
    <>
      <h3 dir="auto">
        <a href={`/p/${proposal.id}`}>{proposal.title}</a>
      </h3>
      <ExecutionList proposal={proposal} context={context} onChange={reload} />
      {stopActions.length > 0 && (
        <div class="row">
          {stopActions.map((stopAction) => (
            <StopButton key={stopAction} stopAction={stopAction} proposal={proposal} onChange={reload} />
          ))}
        </div>
      )}
    </>
  );
}
