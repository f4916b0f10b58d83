// Checks a count against the thresholds of its rules: quorum, approval, minimum approval and veto.
import type { Schemas } from "../api/types";
import type { CountInput, Rules } from "./model";
import { Ratio } from "./ratio";

type ThresholdCheck = Schemas["ResultBar"];

/** The totals that a vote's thresholds are compared with. */
export interface Measures {
  inFavour: Ratio;
  against: Ratio;
  vetoing: Ratio;
  abstaining: Ratio;
  weight: bigint;
  ballots: bigint;
}

export interface ThresholdChecks {
  quorum: ThresholdCheck;
  approval?: ThresholdCheck;
  minimumApproval?: ThresholdCheck;
  veto?: ThresholdCheck;
}

/** A share such as 1/5, or an amount of weight or people. */
export interface Threshold {
  comparison: "GT" | "GE";
  amount?: string;
  numerator?: string;
  denominator?: string;
}

function checkThreshold(base: ThresholdCheck["base"], measured: Ratio, all: bigint, rule: Threshold): ThresholdCheck {
  const numerator = rule.amount === undefined ? BigInt(rule.numerator ?? 1) : 1n;
  const denominator = rule.amount === undefined ? BigInt(rule.denominator ?? 1) : 1n;
  const whole = rule.amount === undefined ? all : BigInt(rule.amount);
  const left = measured.numerator * denominator;
  const right = whole * numerator * measured.denominator;
  return {
    base,
    measured: measured.toString(),
    whole: whole.toString(),
    numerator: numerator.toString(),
    denominator: denominator.toString(),
    left: left.toString(),
    comparison: rule.comparison,
    right: right.toString(),
    holds: rule.comparison === "GT" ? left > right : left >= right,
  };
}

export function checkQuorum(
  { rules, eligible }: Pick<CountInput, "rules" | "eligible">,
  measures: Measures,
): ThresholdCheck {
  const rule = rules.quorum ?? { base: "CAST", comparison: "GE", amount: "0" };
  const { inFavour, against, abstaining, weight, ballots } = measures;
  const present = ballots - BigInt(eligible.proxyBallots ?? 0);
  const measured = {
    CAST: Ratio.of(weight),
    FOR: inFavour,
    FOR_ABSTAIN: inFavour.plus(abstaining),
    AGAINST: against,
    TURNOUT: Ratio.of(present),
    PRESENT_OR_REPRESENTED: Ratio.of(present + BigInt(eligible.represented ?? 0)),
    PRESENT: Ratio.of(BigInt(eligible.present?.voters ?? present + BigInt(eligible.represented ?? 0))),
    PRESENT_WEIGHT: Ratio.of(BigInt(eligible.present?.weight ?? weight)),
  }[rule.base];
  const countsPeople = rule.base === "TURNOUT" || rule.base === "PRESENT_OR_REPRESENTED" || rule.base === "PRESENT";
  return checkThreshold(rule.base, measured, BigInt(countsPeople ? eligible.voters : eligible.weight), rule);
}

/** All thresholds of the rules, with every number that is compared. */
export function checkThresholds(vote: Pick<CountInput, "rules" | "eligible">, measures: Measures): ThresholdChecks {
  const { approval, minimumApproval, veto }: Rules = vote.rules;
  const all = BigInt(vote.eligible.weight);
  const { inFavour, against, vetoing, weight } = measures;
  const wholes = {
    CAST: weight,
    ELIGIBLE: all,
    FOR_AGAINST: inFavour.plus(against).numerator,
    PRESENT_WEIGHT: BigInt(vote.eligible.present?.weight ?? weight),
  };
  return {
    quorum: checkQuorum(vote, measures),
    ...(approval && { approval: checkThreshold(approval.base, inFavour, wholes[approval.base], approval) }),
    ...(minimumApproval && { minimumApproval: checkThreshold("FOR", inFavour, all, minimumApproval) }),
    ...(veto && { veto: checkThreshold(veto.base, vetoing, wholes[veto.base], veto) }),
  };
}

/** Whether both approval thresholds hold. */
export function isApproved({ approval, minimumApproval }: ThresholdChecks): boolean {
  return (approval?.holds ?? true) && (minimumApproval?.holds ?? true);
}
