import type { VerifiedMeeting } from "../../audit/meeting/verify-meeting";
import { MeetingFacts } from "../proposal/audit/meeting-facts";
import ArchivedVote from "./archived-vote";

/** The decided votes in the archive of a meeting, in their order. */
export default function ArchivedMeeting({ votes }: Pick<VerifiedMeeting, "votes">) {
  return (
    <>
      {votes.map((vote, i) => (
        <ArchivedVote
          key={vote.shown.id}
          title={`${i + 1}. ${vote.shown.title}`}
          vote={vote.shown}
          scale={vote.records.scale}
        >
          <MeetingFacts vote={vote} />
        </ArchivedVote>
      ))}
    </>
  );
}
