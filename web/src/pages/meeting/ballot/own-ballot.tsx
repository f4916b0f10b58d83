import "../../chunks/ballot";
import { useGet } from "../../../api/queries";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { StoredBallot } from "../../proposal/vote/stored-ballot";

/** The member's ballot and receipt in a vote that has ended. It asks the server, since tellers may have entered one. */
export default function OwnBallot({ id }: { id: string }) {
  const status = useGet("/api/v1/proposals/{id}/ballot/status", { path: { id } });
  const ballot = status.data?.ballot;
  const proposal = useGet(ballot ? "/api/v1/proposals/{id}" : null, { path: { id } });
  const { problem, reload } = status.problem ? status : proposal;
  return ballot && proposal.data ? (
    <StoredBallot proposal={proposal.data} ballot={ballot} />
  ) : (
    problem && <ErrorNotice problem={problem} reload={reload} />
  );
}
