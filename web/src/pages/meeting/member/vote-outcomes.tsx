// Loads and shows details of an ended vote that the live state (floor) omits: winners, or the cancel reason.
import { useEffect, useState } from "preact/hooks";
import { useGet } from "../../../api/queries";
import { messages } from "../../../i18n/messages";
import { hasOwnOptions, subjectOf } from "../core/subject/subjects";
import type { Floor, Meeting, VoteState } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** To spread the load, clients wait a random time of up to this many milliseconds per attendee, with a cap. */
const [DELAY_PER_MEMBER_MS, MAX_DELAY_MS] = [8, 10_000];

export const randomDelay = (members: number) => Math.random() * Math.min(members * DELAY_PER_MEMBER_MS, MAX_DELAY_MS);

const onAgenda = (meeting: Meeting, { itemId, amendmentId, proposalId }: VoteState) =>
  subjectOf(meeting, amendmentId ?? itemId)?.votes.find((one) => one.proposalId === proposalId);

/** Whether this copy of the meeting is older than an election's result, or than a cancellation. */
export function lacksVoteOutcomes(meeting: Meeting, { version, votes }: Floor): boolean {
  const hasWinners = ({ itemId, amendmentId }: VoteState) =>
    amendmentId === null && meeting.items.some((item) => item.id === itemId && hasOwnOptions(item));
  return (
    version > meeting.version &&
    votes.some(
      (vote) =>
        (vote.phase === "CANCELED" || (vote.phase === "CLOSED" && hasWinners(vote))) &&
        !onAgenda(meeting, vote)?.outcome,
    )
  );
}

/** Reloads the meeting after a random delay if it lacks winners or a cancellation. */
export function useReloadForOutcomes({ meeting, apply }: LiveMeeting, floor: Floor): void {
  const versionToLoad = lacksVoteOutcomes(meeting, floor) ? floor.version : undefined;
  const members = floor.attendance?.people ?? 0;
  const [version, setVersion] = useState<number>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: an arrival must not restart the delay
  useEffect(() => {
    const timer = setTimeout(() => setVersion(versionToLoad), randomDelay(members));
    return () => clearTimeout(timer);
  }, [versionToLoad]);
  const { data } = useGet(version ? "/api/v1/meetings/{id}" : null, { path: { id: meeting.id }, query: { version } });
  useEffect(() => void (data && apply(data)), [data, apply]);
}

/** The reason that the chair has given for canceling a vote, once the agenda has it. */
export function CancelReason({ meeting, vote }: { meeting: Meeting; vote: VoteState }) {
  const reason = vote.phase === "CANCELED" && onAgenda(meeting, vote)?.cancelReason;
  return reason ? <p>{text.with("reason", { reason: <bdi>{reason}</bdi> })}</p> : null;
}
