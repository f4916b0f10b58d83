// Builds the entries and cards of a space's list. It is separate from `SpaceKind`, which every tab loads.
import type { Schemas } from "../../../api/types";
import { lazy } from "../../../components/loading/lazy";
import { VoteCard } from "../../../connected/vote-card";
import { bySectionAndDate, type ListPosition, positionOf } from "../entries";
import { type MeetingEntry, meetingEntries } from "../meeting/meeting-entries";
import { MeetingRow } from "../meeting/meeting-row";

const MeetingVoteCard = lazy(() => import("../../../connected/meeting-vote-card"), ["meeting-card"], null, "at-once");

type Vote = Schemas["ProposalSummary"];
export type SpaceListEntry = (ListPosition & { vote: Vote }) | MeetingEntry;

export function entriesOf(
  votes: readonly Vote[],
  meetings: Schemas["MeetingSummary"][],
  now: number,
): SpaceListEntry[] {
  // Remove duplicates: a vote that closes between two page requests appears on both pages.
  const singles = new Map(votes.filter(({ meeting }) => !meeting).map((vote) => [vote.id, vote]));
  const ofVotes = [...singles.values()].map((vote) => ({ ...positionOf(vote), vote }));
  return [...meetingEntries(votes, meetings, now), ...ofVotes].sort(bySectionAndDate);
}

export function EntryCard({ entry, isMember }: { entry: SpaceListEntry; isMember: boolean }) {
  return "vote" in entry ? (
    <VoteCard {...entry.vote} hidesState={entry.section !== "past"} saysNotVoted={isMember} />
  ) : (
    <MeetingRow entry={entry} isMember={isMember} />
  );
}

/** A filtered list shows the votes of a meeting one by one. */
export function FilteredCard({ vote, among, isMember }: { vote: Vote; among: Vote[]; isMember: boolean }) {
  return vote.meeting ? (
    <MeetingVoteCard id={vote.id} vote={vote} among={among} />
  ) : (
    <VoteCard {...vote} saysNotVoted={isMember} />
  );
}
