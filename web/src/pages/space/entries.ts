// Arranges the votes and meetings of a space in three sections, each by its date.
import type { Schemas } from "../../api/types";
import { shownState } from "../../components/text/badge";

type Vote = Schemas["ProposalSummary"];
type Meeting = Schemas["MeetingSummary"];

export const SECTIONS = ["open", "upcoming", "past"] as const;

interface Place {
  id: string;
  section: (typeof SECTIONS)[number];
  /** The start of what is upcoming, and otherwise the end. */
  at: string;
}

export interface MeetingEntry extends Place {
  title: string | null;
  isPostal: boolean;
  openVotes: string[];
}

export type Entry = (Place & { vote: Vote }) | MeetingEntry;

/** The server takes a meeting to be under way for as long after its planned end. */
const OVERRUN = 86_400_000;

/** A meeting is one entry, however many votes it has. Past meetings are known by their votes. */
export function entriesOf(votes: readonly Vote[], meetings: readonly Meeting[], now: number): Entry[] {
  const ofMeetings = new Map(
    meetings
      .filter(({ state, rehearsal, endsAt }) => state === "NOTICED" && !rehearsal && Date.parse(endsAt) + OVERRUN > now)
      .map((meeting) => [meeting.id, plannedEntry(meeting, now)]),
  );
  // A vote that has closed between two pages is on both.
  const ofVotes = new Map<string, Entry>();
  for (const vote of votes) {
    if (!vote.meeting) {
      ofVotes.set(vote.id, { ...placeOf(vote), vote });
      continue;
    }
    const { meetingId: id, meetingTitle: title, form, heldAt } = vote.meeting;
    const place = { ...placeOf({ ...vote, endsAt: heldAt ?? vote.endsAt }), id };
    const entry = ofMeetings.get(id) ?? { ...place, title, isPostal: form === "POSTAL", openVotes: [] };
    const isOpen = place.section === "open";
    ofMeetings.set(id, isOpen ? { ...entry, ...place, openVotes: [...entry.openVotes, vote.id] } : entry);
  }
  return [...ofMeetings.values(), ...ofVotes.values()].sort(
    (one, other) =>
      SECTIONS.indexOf(one.section) - SECTIONS.indexOf(other.section) ||
      (Date.parse(one.at) - Date.parse(other.at)) * (one.section === "past" ? -1 : 1),
  );
}

function placeOf({ id, state, startsAt, endsAt }: Vote): Place {
  const shown = shownState(state);
  return shown === "upcoming"
    ? { id, section: shown, at: startsAt ?? endsAt }
    : { id, section: shown === "open" ? shown : "past", at: endsAt };
}

function plannedEntry({ id, title, form, startsAt, endsAt }: Meeting, now: number): MeetingEntry {
  const isPostal = form === "POSTAL";
  const entry = { id, title, isPostal, openVotes: [] };
  if (Date.parse(startsAt) > now) {
    return { ...entry, section: "upcoming", at: startsAt };
  }
  return { ...entry, section: isPostal && Date.parse(endsAt) <= now ? "past" : "open", at: endsAt };
}
