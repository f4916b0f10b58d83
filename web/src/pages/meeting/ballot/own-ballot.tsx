import "../../chunks/ballot";
import { useGet } from "../../../api/queries";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { messages } from "../../../i18n/messages";
import { StoredBallot } from "../../proposal/vote/stored-ballot";
import type { MeetingMember } from "../member/meeting-member";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/**
 * Shows the member's ballots and receipts in a closed vote, including those cast as a proxy holder. Loads them from the
 * server, because tellers or a proxy holder may have cast one for the member.
 */
export default function OwnBallot({ id, holds }: { id: string; holds: MeetingMember["holds"] }) {
  const status = useGet("/api/v1/proposals/{id}/ballot/status", { path: { id } });
  const { ballot, forGivers } = status.data ?? {};
  const proposal = useGet(ballot || forGivers ? "/api/v1/proposals/{id}" : null, { path: { id } });
  const { problem, reload } = status.problem ? status : proposal;
  const vote = proposal.data;
  const nameOf = (giverId: string) =>
    holds.find((one) => one.id === giverId)?.name ?? text("proxy.others", { count: 1 });
  return vote ? (
    <>
      {ballot && <StoredBallot proposal={vote} ballot={ballot} />}
      {forGivers?.map((one) => (
        <div key={one.voterId} class="stack tight giver-ballot">
          <h3 dir="auto">{text("giver.title", { name: nameOf(one.voterId) })}</h3>
          <StoredBallot proposal={vote} ballot={one} />
        </div>
      ))}
    </>
  ) : (
    problem && <ErrorNotice problem={problem} reload={reload} />
  );
}
