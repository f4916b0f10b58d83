// Checks that each withdrawal in the log is of a candidate, and came before the end of the vote.
import { candidatesOf } from "../../count/model";
import type { Findings } from "./findings";
import { microsOf, type Records, type ShownVote } from "./records";

/** Returns the candidates who have withdrawn. */
export function checkWithdrawals(
  { rules, choices, result }: ShownVote,
  records: Records,
  findings: Findings,
): number[] {
  const standing = new Set(candidatesOf(rules, choices.length).map(String));
  return records.of("CANDIDATE_WITHDRAWN").flatMap(({ number, fields: { choice, at } }) => {
    const isInTime = number < records.closed && microsOf(String(at)) < microsOf(result.endsAt);
    return findings.require(standing.delete(String(choice)) && isInTime, "wording") ? [Number(choice)] : [];
  });
}
