import type { Schemas } from "../api/types";
import type { Rules, Vote } from "./ballots";
import { Ratio } from "./ratio";

type Bar = Schemas["ResultBar"];

/** What the thresholds of a vote are compared with. */
export interface Measures {
  inFavour: Ratio;
  against: Ratio;
  vetoing: Ratio;
  abstaining: Ratio;
  weight: bigint;
  ballots: bigint;
}

export interface Bars {
  quorum: Bar;
  approval?: Bar;
  minimumApproval?: Bar;
  veto?: Bar;
}

interface Threshold {
  comparison: "GT" | "GE";
  amount?: string;
  numerator?: string;
  denominator?: string;
}

function barOf(base: Bar["base"], measured: Ratio, all: bigint, rule: Threshold): Bar {
  const numerator = rule.amount === undefined ? BigInt(rule.numerator ?? 1) : 1n;
  const denominator = rule.amount === undefined ? BigInt(rule.denominator ?? 1) : 1n;
  const whole = rule.amount === undefined ? all : BigInt(rule.amount);
  const left = measured.top * denominator;
  const right = whole * numerator * measured.bottom;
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

export function quorumOf({ rules, eligible }: Vote, measures: Measures): Bar {
  const rule = rules.quorum ?? { base: "CAST", comparison: "GE", amount: "0" };
  const { inFavour, against, abstaining, weight, ballots } = measures;
  const measured = {
    CAST: Ratio.of(weight),
    FOR: inFavour,
    FOR_ABSTAIN: inFavour.plus(abstaining),
    AGAINST: against,
    TURNOUT: Ratio.of(ballots),
    PRESENT_OR_REPRESENTED: Ratio.of(ballots + BigInt(eligible.represented ?? 0)),
  }[rule.base];
  const countsPeople = rule.base === "TURNOUT" || rule.base === "PRESENT_OR_REPRESENTED";
  return barOf(rule.base, measured, BigInt(countsPeople ? eligible.voters : eligible.weight), rule);
}

/** All thresholds of the rules, with every number that is compared. */
export function barsOf(vote: Vote, measures: Measures): Bars {
  const { approval, minimumApproval, veto }: Rules = vote.rules;
  const all = BigInt(vote.eligible.weight);
  const { inFavour, against, vetoing, weight } = measures;
  const wholes = { CAST: weight, ELIGIBLE: all, FOR_AGAINST: inFavour.plus(against).top };
  return {
    quorum: quorumOf(vote, measures),
    ...(approval && { approval: barOf(approval.base, inFavour, wholes[approval.base], approval) }),
    ...(minimumApproval && { minimumApproval: barOf("FOR", inFavour, all, minimumApproval) }),
    ...(veto && { veto: barOf(veto.base, vetoing, wholes[veto.base], veto) }),
  };
}

/** Whether enough is in favour. */
export function isApproved({ approval, minimumApproval }: Bars): boolean {
  return (approval?.holds ?? true) && (minimumApproval?.holds ?? true);
}
