// Turns the meetings of a space, and their votes, into entries of its list.
import type { Schemas } from "../../../api/types";
import { type ListPosition, positionOf } from "../entries";

type Meeting = Schemas["MeetingSummary"];

export interface MeetingEntry extends ListPosition {
  title: string | null;
  isPostal: boolean;
  openVotes: string[];
}

/** The server treats a meeting as running for this long after its planned end. */
const OVERRUN_MS = 86_400_000;

/** A meeting is one entry, however many votes it has. Past meetings are found through their votes. */
export function meetingEntries(
  votes: readonly Schemas["ProposalSummary"][],
  meetings: readonly Meeting[],
  now: number,
) {
  const entries = new Map(
    meetings
      .filter(
        ({ state, rehearsal, endsAt }) => state === "NOTICED" && !rehearsal && Date.parse(endsAt) + OVERRUN_MS > now,
      )
      .map((meeting) => [meeting.id, plannedEntry(meeting, now)]),
  );
  for (const vote of votes) {
    if (vote.meeting) {
      const { meetingId: id, meetingTitle: title, form, heldAt } = vote.meeting;
      const position = { ...positionOf({ ...vote, endsAt: heldAt ?? vote.endsAt }), id };
      const entry = entries.get(id) ?? { ...position, title, isPostal: form === "POSTAL", openVotes: [] };
      const isOpen = position.section === "open";
      entries.set(id, isOpen ? { ...entry, ...position, openVotes: [...entry.openVotes, vote.id] } : entry);
    }
  }
  return [...entries.values()];
}

function plannedEntry({ id, title, form, startsAt, endsAt }: Meeting, now: number): MeetingEntry {
  const isPostal = form === "POSTAL";
  const entry = { id, title, isPostal, openVotes: [] };
  if (Date.parse(startsAt) > now) {
    return { ...entry, section: "upcoming", at: startsAt };
  }
  return { ...entry, section: isPostal && Date.parse(endsAt) <= now ? "past" : "open", at: endsAt };
}
