// The view model that charts render, built from a live tally or from a certified result.
import type { Schemas } from "../api/types";
import type { ResultDocument, Rules, VotingSystem } from "../count/model";
import { Ratio } from "../count/ratio";
import { wholeThreshold } from "../count/whole-threshold";
import { choiceName } from "../i18n/choice-name";
import type { WeightScale } from "../i18n/weights";

export interface TallyViewModel {
  system: VotingSystem;
  rules: Rules;
  scores: readonly OptionScore[];
  /** The numbers of the candidates who no longer stand. */
  withdrawn?: readonly number[] | undefined;
  /** The weight of all ballots. */
  cast: bigint;
  /** The weight of blank ballots in an election. A live tally does not know it. */
  blank: bigint;
  /** The weight of all voters, if it is known. */
  eligible: bigint | null;
  /** The weight that was present or represented at a meeting. */
  present?: string | undefined;
  /** The decimals and unit of weights. */
  scale: WeightScale;
  /** The decimals and unit of scores. */
  scoreScale: WeightScale;
  thresholds: readonly ThresholdStatus[];
}

export interface OptionScore {
  choice: number;
  label: string;
  value: Ratio;
}

/** A threshold of the rules, and whether it is reached. */
export interface ThresholdStatus {
  name: "quorum" | "approval" | "minimumApproval" | "veto";
  base: Schemas["Measure"];
  measured: Ratio;
  /** What is needed, on the same scale: at least this (GE), or more than this (GT). */
  needed: bigint;
  /** The threshold before rounding, for drawing: half of 3 is 1.5. */
  boundary: Ratio;
  comparison: Schemas["Comparison"];
  holds: boolean;
  /** The decimals and unit of both numbers. A count of people has neither. */
  scale: WeightScale;
}

const NAMES = ["quorum", "approval", "minimumApproval", "veto"] as const;

export function modelOfResult(result: ResultDocument, rules: Rules, scale: WeightScale = {}): TallyViewModel {
  return {
    system: result.system,
    rules,
    scores: result.scores.map(({ choice, label, score, exact }) => ({
      choice,
      label: choiceName(label),
      value: Ratio.parse(exact ?? score),
    })),
    withdrawn: result.eligible.withdrawn,
    cast: BigInt(result.cast.weight),
    blank: BigInt(result.election?.blank ?? 0),
    eligible: BigInt(result.eligible.weight),
    present: result.eligible.present?.weight,
    scale,
    scoreScale: scoreScaleOf(result.system, rules, scale),
    thresholds: NAMES.flatMap((name) => {
      const bar = result[name];
      return bar ? [thresholdOf(name, bar, bar.denominator, bar.holds, scale)] : [];
    }),
  };
}

export function modelOfTally(
  tally: Schemas["TallyView"],
  system: VotingSystem,
  rules: Rules,
  scale: WeightScale,
): TallyViewModel {
  return {
    system,
    rules,
    scores: tally.scores.map(({ choice, label, score }) => ({
      choice,
      label: choiceName(label),
      value: Ratio.parse(score),
    })),
    cast: BigInt(tally.weight),
    blank: 0n,
    eligible: eligibleOf(tally, rules),
    scale,
    scoreScale: scoreScaleOf(system, rules, scale),
    thresholds: NAMES.flatMap((name) => {
      const bar = tally[name];
      const rule = rules[name] as { denominator?: string } | undefined;
      return bar ? [thresholdOf(name, bar, rule?.denominator ?? "1", bar.reached, scale)] : [];
    }),
  };
}

/** A live tally lacks the weight of all voters. It can be derived only if the majority is a share of that weight. */
function eligibleOf({ approval: bar }: Schemas["TallyView"], { approval }: Rules): bigint | null {
  const factor =
    bar?.base === "ELIGIBLE" ? BigInt(approval?.numerator ?? 0) * Ratio.parse(bar.measured).denominator : 0n;
  return bar && factor > 0n ? BigInt(bar.right) / factor : null;
}

/** Pairwise wins are plain numbers. Points, including quadratic ones, have the decimals of weights but no unit. */
function scoreScaleOf(system: VotingSystem, { method }: Rules, scale: WeightScale): WeightScale {
  if (system === "schulze" || (system === "copeland" && !method?.normalised)) {
    return {};
  }
  return ["score", "borda", "copeland", "quadratic"].includes(system)
    ? { weightDecimals: scale.weightDecimals }
    : scale;
}

function thresholdOf(
  name: ThresholdStatus["name"],
  { base, measured, right, comparison }: Schemas["Bar"] | Schemas["ResultBar"],
  denominator: string,
  holds: boolean,
  weights: WeightScale,
): ThresholdStatus {
  const exact = Ratio.parse(measured);
  const scale = BigInt(denominator) * exact.denominator;
  const needed = wholeThreshold(BigInt(right), scale, comparison);
  const countsPeople = base === "TURNOUT" || base === "PRESENT_OR_REPRESENTED" || base === "PRESENT";
  const boundary = Ratio.of(BigInt(right), scale);
  return { name, base, measured: exact, needed, boundary, comparison, holds, scale: countsPeople ? {} : weights };
}

/** The highest score first, and those who have withdrawn last. */
export function rankedScores({ scores, withdrawn = [] }: TallyViewModel): OptionScore[] {
  const withdrawnRank = ({ choice }: OptionScore) => Number(withdrawn.includes(choice));
  return [...scores].sort((one, other) => withdrawnRank(one) - withdrawnRank(other) || other.value.compare(one.value));
}

/** The score of a full bar. */
export function axisMaximum({ system, rules, scores, cast }: TallyViewModel): Ratio {
  const method = rules.method ?? {};
  const options = BigInt(scores.length);
  const whole = () => {
    switch (system) {
      case "score":
        return BigInt(method.most ?? 10) * cast;
      case "borda":
        return options * cast;
      case "copeland":
        return method.normalised ? cast : 2n * (options - 1n) + 1n;
      case "schulze":
        return options - 1n;
      case "quadratic":
        return method.normalised === false ? 0n : cast;
      default:
        return cast;
    }
  };
  const max = scores.reduce((best, { value }) => (value.compare(best) > 0 ? value : best), Ratio.of(whole()));
  return max.numerator === 0n ? Ratio.of(1n) : max;
}

/** Between 0 and 1, for drawing. */
export function fractionOf(value: Ratio, whole: Ratio): number {
  return whole.numerator === 0n ? 0 : Math.min(1, value.dividedBy(whole).toNumber());
}
