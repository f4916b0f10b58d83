// Adds an election's approval thresholds ("bars") to its result, which only lists the candidates who missed them.
import type { Schemas } from "../../api/types";
import type { ResultDocument, Rules } from "../../count/model";

/** Returns other results unchanged. The added thresholds have no measured value. */
export function withElectionThresholds(result: ResultDocument, { approval, minimumApproval }: Rules): ResultDocument {
  const { election, cast, eligible } = result;
  if (!election) {
    return result;
  }
  const bases = {
    FOR_AGAINST: String(BigInt(cast.weight) - BigInt(election.blank)),
    CAST: cast.weight,
    ELIGIBLE: eligible.weight,
    PRESENT_WEIGHT: eligible.present?.weight ?? cast.weight,
  };
  return {
    ...result,
    ...(approval && { approval: barOf(approval, approval.base, bases[approval.base]) }),
    ...(minimumApproval && { minimumApproval: barOf(minimumApproval, "FOR", eligible.weight) }),
  };
}

function barOf(
  { comparison, amount, numerator = "1", denominator = "1" }: NonNullable<Rules["minimumApproval"]>,
  base: Schemas["ResultBar"]["base"],
  total: string,
): Schemas["ResultBar"] {
  const whole = amount ?? total;
  const right = String(BigInt(whole) * BigInt(numerator));
  return { base, comparison, numerator, denominator, whole, right, measured: "0", left: "0", holds: false };
}
