// The records from which a meeting's minutes are built, and helpers that several sections share.
import type { Schemas } from "../../../../api/types";
import { decidesNothing } from "../../../../count/model";
import { formatClock, formatDate } from "../../../../i18n/dates";
import { intlFormatter } from "../../../../i18n/intl-cache";
import type { DecidedVote, MinutesContext } from "../../../minutes/minutes-document";
import { itemNumberOf } from "../../core/subject/subjects";
import type { Item, Meeting } from "../../core/types";
import { type LabelledVote, labelledVotes } from "../vote-labels";

export type JournalLine = Schemas["FloorJournalLine"];

export interface MeetingRecords {
  meeting: Meeting;
  record: Schemas["MeetingRecord"];
  /** The attendance log: check-ins, check-outs and proxies. */
  journal: readonly JournalLine[];
  /** Null for a rehearsal, which sends no notice. */
  delivery: Schemas["NoticeDelivery"] | null;
  codes: Schemas["LetterCodeCounts"];
  /** For a second meeting, the start of the first. */
  firstMeetingAt: string | null;
  /** The votes that have a result, by proposal id. */
  votes: ReadonlyMap<string, DecidedVote>;
  nameOf(id: string): string;
  /** Whether the minutes list each member's weight. */
  withWeights: boolean;
  /** True if the reader cannot download the archive, from which the verifier's statements are made. */
  lacksArchive?: boolean;
  context: MinutesContext;
}

export interface CountedVote extends LabelledVote {
  item: Item;
  number: string;
  decided: DecidedVote;
}

/** The votes that have a result, in the order in which they were held. Those without a ballot are among them. */
export function countedVotes({ meeting, votes }: MeetingRecords): CountedVote[] {
  return meeting.items
    .flatMap((item) =>
      labelledVotes(item).flatMap((labelled) => {
        const decided = votes.get(labelled.vote.proposalId);
        return decided ? [{ ...labelled, item, number: itemNumberOf(meeting, item), decided }] : [];
      }),
    )
    .sort((one, other) => Date.parse(heldAt(one.vote)) - Date.parse(heldAt(other.vote)));
}

/** Omits the journal lines that were undone, and the undo lines themselves. */
export const linesInForce = (journal: readonly JournalLine[]): JournalLine[] => journal.filter(({ undone }) => !undone);

export const isDecisive = ({ result }: DecidedVote): boolean => !decidesNothing(result.result);

export const heldAt = (vote: Schemas["MeetingVote"]): string => vote.heldAt ?? vote.openedAt;

export const endOf = ({ state, steps }: Meeting): string | undefined =>
  state === "NOTICED" ? undefined : steps.findLast(({ kind }) => kind === "ENDED")?.at;

/** When the meeting opened: the announced start, or its first decisive vote or its end if that was earlier. */
export function openingTimeOf(records: MeetingRecords): string {
  const { startsAt } = records.meeting.details;
  const first = countedVotes(records).find(({ decided }) => isDecisive(decided));
  const earliest = first ? heldAt(first.vote) : (endOf(records.meeting) ?? startsAt);
  return Date.parse(earliest) < Date.parse(startsAt) ? earliest : startsAt;
}

/** Formats a date and time, such as "4 March 2027 at 18:00". */
export function formatMoment(at: string, timeZone: string): string {
  return intlFormatter("DateTimeFormat", { dateStyle: "long", timeStyle: "short", timeZone }).format(new Date(at));
}

/** Returns a time formatter. It adds the date only for days other than the meeting's opening day. */
export function timeFormatterOf(records: MeetingRecords): (at: string) => string {
  const { zone } = records.context;
  const day = formatDate(new Date(openingTimeOf(records)), zone);
  return (at) => (formatDate(new Date(at), zone) === day ? formatClock(new Date(at), zone) : formatMoment(at, zone));
}

/** Skips falsy values. */
export const joinSentences = (...all: (string | false | null | undefined)[]): string => all.filter(Boolean).join(" ");
