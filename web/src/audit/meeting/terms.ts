// Checks that a vote keeps to the meeting's notice and officers. This also binds amendments and added items.
import type { MeetingVote } from "../verify/attendance";
import type { Findings } from "../verify/findings";
import { microsOf, textsOf } from "../verify/records";
import { CLOCK_ERROR, periodOf } from "./journal";
import type { Fields } from "./logged";

export interface Terms {
  notice: Fields;
  chairs: ReadonlySet<unknown>;
  officers: ReadonlySet<unknown>;
}

export function termsOf(records: readonly Fields[]): Terms {
  const named = records.filter(({ kind }) => kind === "OFFICERS");
  return {
    notice: records[0] ?? {},
    chairs: new Set(named.map(({ chair }) => chair).filter(Boolean)),
    officers: new Set(
      named.flatMap(({ chair, secretary, tellers }) => [chair, secretary, ...textsOf(tellers)]).filter(Boolean),
    ),
  };
}

export function checkTerms(vote: MeetingVote, { notice, chairs, officers }: Terms, findings: Findings): void {
  const { result, rules } = vote.shown;
  const { depth, mostOwners = null } = rules.delegation ?? {};
  if (periodOf(vote)[0] < microsOf(String(notice.startsAt))) {
    vote.notes.add("early");
  }
  const moves = vote.records.of("END_MOVED").map(({ fields }) => fields);
  const ends = [result.scheduledEndsAt, ...moves.map(({ endsAt }) => String(endsAt))].map(microsOf);
  const hasRunFully =
    ends.every((end, i) => end >= (ends[i - 1] ?? end)) &&
    microsOf(result.endsAt) >= microsOf(String(notice.endsAt ?? result.endsAt));
  findings.require(
    result.spaceId === notice.spaceId &&
      periodOf(vote)[0] + CLOCK_ERROR > microsOf(String(notice.at)) &&
      (!rules.paper || notice.paper === "true") &&
      (depth === "0" || mostOwners === notice.proxyLimit) &&
      (notice.form !== "POSTAL" || hasRunFully),
    "notice",
  );
  findings.require(
    moves.every(({ by }) => chairs.has(by)) &&
      vote.records
        .of("PAPER")
        .every(({ fields }) => officers.has(fields.enteredBy) && officers.has(fields.confirmedBy)),
    "officers",
  );
}
