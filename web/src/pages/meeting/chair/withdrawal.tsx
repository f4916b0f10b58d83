import { useGet } from "../../../api/queries";
import WithdrawCandidate from "../../proposal/withdraw-candidate";
import type { FloorVote } from "../core/types";

/** Withdraws a candidate from the open vote. Loads the vote, because a second round has fewer candidates. */
export default function MeetingCandidateWithdrawal({ vote, onWithdrawn }: { vote: FloorVote; onWithdrawn(): void }) {
  const { data } = useGet("/api/v1/proposals/{id}", { path: { id: vote.proposalId } });
  return (
    data && (
      <div class="row">
        <WithdrawCandidate proposal={{ ...data, withdrawn: vote.withdrawn }} onWithdrawn={onWithdrawn} />
      </div>
    )
  );
}
