import type { Schemas } from "../api/types";
import type { CountResult } from "./count";
import { candidatesOf, fillsSeats, type Rules } from "./model";

/** The seats that an election has left empty, by reason, like the API's `emptySeats`. */
export function emptySeats(rules: Rules, result: CountResult): Schemas["EmptySeats"][] {
  const { outcome, scores, eligible, election, winners, tied } = result;
  if (!fillsSeats(rules) || outcome === "NO_QUORUM" || outcome === "SURVEY_DONE") {
    return [];
  }
  const totalSeats = Number(rules.method?.seats);
  const candidates = candidatesOf(rules, scores.length).length;
  const fillableSeats = Math.min(totalSeats, candidates);
  const fillableAfterWithdrawals = Math.min(fillableSeats, candidates - (eligible.withdrawn?.length ?? 0));
  const reasonFromCount = election?.secondRound ? "SECOND_ROUND" : tied.length > 0 ? "TIE" : "TOO_FEW_VOTES";
  const empty: Schemas["EmptySeats"][] = [
    { reason: reasonFromCount, seats: fillableAfterWithdrawals - winners.length },
    { reason: "WITHDRAWN", seats: fillableSeats - fillableAfterWithdrawals },
    { reason: "NO_CANDIDATE", seats: totalSeats - fillableSeats },
  ];
  return empty.filter(({ seats }) => seats > 0);
}
