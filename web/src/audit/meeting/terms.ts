// Checks that a vote keeps to its meeting's terms: the notice (invitation) and the appointed officers. This also
// applies to votes on amendments and added items.
import { haveAllVoted } from "../statement/statement";
import type { Findings } from "../verify/findings";
import type { MeetingVote } from "../verify/meeting/attendance";
import { microsOf, stringsOf } from "../verify/records";
import { CLOCK_ERROR, periodOf } from "./journal";
import type { RecordFields } from "./logged";
import { isCorrection } from "./notices";

export interface MeetingTerms {
  notice: RecordFields;
  /** The chair in office, and then all later ones. */
  chairs: readonly unknown[];
  officers: ReadonlySet<unknown>;
}

/**
 * The terms at record `from`. Later officers count too, because the log does not order changes of officers against the
 * actions within a vote.
 */
export function termsOf(records: readonly RecordFields[], from = 0): MeetingTerms {
  const inForce = records.map(({ kind }) => kind).lastIndexOf("OFFICERS", from);
  const named = records.filter(({ kind }, i) => kind === "OFFICERS" && i >= inForce);
  const [first = {}] = records;
  const corrections = first.form === "POSTAL" ? [] : records.slice(0, from).filter(isCorrection);
  return {
    notice: corrections.at(-1) ?? first,
    chairs: named.map(({ chair }) => chair).filter(Boolean),
    officers: new Set(
      named.flatMap(({ chair, secretary, tellers }) => [chair, secretary, ...stringsOf(tellers)]).filter(Boolean),
    ),
  };
}

/** @param isFirst whether it is the first vote on its item that has a result */
export function checkTerms(
  vote: MeetingVote,
  isFirst: boolean,
  { notice, chairs, officers }: MeetingTerms,
  findings: Findings,
): void {
  const { result, rules } = vote.shown;
  const { depth, mostOwners = null } = rules.delegation ?? {};
  const [start, end] = periodOf(vote);
  if (start < microsOf(String(notice.startsAt))) {
    vote.notes.add("early");
  }
  const due = notice.form === "POSTAL" ? microsOf(String(notice.endsAt)) : start + DEFAULT_VOTE_DURATION_MICROS;
  if (!vote.notes.has("afterwards") && end > due) {
    vote.notes.add("extended");
  }
  if (notice.form !== "POSTAL") {
    addTimeNotes(vote, microsOf(String(notice.endsAt)));
  }
  const moves = vote.records.of("END_MOVED").map(({ fields }) => fields);
  const ends = [result.scheduledEndsAt, ...moves.map(({ endsAt }) => String(endsAt))].map(microsOf);
  const isAfterwards = "heldAt" in vote.records.first("PUBLISHED");
  // A postal vote must stay open for the whole announced period, and its end may only move later.
  const hasRunFully =
    !isAfterwards &&
    microsOf(result.startsAt) <= microsOf(String(notice.startsAt)) &&
    ends.every((one, i) => one >= (ends[i - 1] ?? one)) &&
    microsOf(result.endsAt) >= microsOf(String(notice.endsAt));
  findings.require(
    result.spaceId === notice.spaceId &&
      start + CLOCK_ERROR > microsOf(String(notice.at)) &&
      !!rules.paper === (notice.paper === "true") &&
      (depth === "0" ? "0" : mostOwners) === notice.proxyLimit &&
      (notice.form !== "POSTAL" || !isFirst || hasRunFully),
    "notice",
  );
  findings.require(
    moves.every(({ by }) => chairs.includes(by)) &&
      stringsOf(vote.records.first("ATTENDED").waivedBy).every((id) => officers.has(id)) &&
      vote.records
        .of("PAPER")
        .every(({ fields }) => officers.has(fields.enteredBy) && officers.has(fields.confirmedBy)),
    "officers",
  );
}

/** How long a vote in a live meeting lasts if the chair does not close it. */
const DEFAULT_VOTE_DURATION_MICROS = 7200e6;

function addTimeNotes(vote: MeetingVote, noticedEnd: number): void {
  const [start, end] = periodOf(vote);
  if (start > noticedEnd) {
    vote.notes.add("late");
  }
  // Ignores the scheduled end, because the operator controls that too.
  if (!vote.notes.has("afterwards") && end < start + DEFAULT_VOTE_DURATION_MICROS && !haveAllVoted(vote.shown.result)) {
    vote.notes.add("closed-early");
  }
}
