// Scores for the voting systems that add up ballots: plurality, approval, score, weighted, quadratic and Borda.
import { type BallotGroup, optionsOf, pointsOf, type Rules, ranksOf, weightOf } from "../model";
import { Ratio, sumRatios } from "../ratio";

/** The weight of all ballots that name an option. */
export function approvalScores(groups: readonly BallotGroup[], options: number): Ratio[] {
  const sums = new Array<bigint>(options).fill(0n);
  for (const group of groups) {
    for (const option of optionsOf(group.choice)) {
      add(sums, option, weightOf(group));
    }
  }
  return sums.map((one) => Ratio.of(one));
}

/** Points times weight. */
export function pointScores(groups: readonly BallotGroup[], options: number): Ratio[] {
  const sums = new Array<bigint>(options).fill(0n);
  for (const group of groups) {
    for (const [option, points] of pointsOf(group.choice)) {
      add(sums, option, points * weightOf(group));
    }
  }
  return sums.map((one) => Ratio.of(one));
}

/** Each ballot splits its weight in the proportion of its points. */
export function weightedScores(groups: readonly BallotGroup[], options: number): Ratio[] {
  // Ballots whose points have the same sum are added as whole numbers.
  const parts = new Map<bigint, BallotGroup[]>();
  for (const group of groups) {
    const total = pointsOf(group.choice).reduce((all, [, points]) => all + points, 0n);
    parts.set(total, [...(parts.get(total) ?? []), group]);
  }
  const scores = [...parts].map(([total, some]) =>
    pointScores(some, options).map((one) => one.dividedBy(Ratio.of(total))),
  );
  return Array.from({ length: options }, (_, i) => sumRatios(scores.map((part) => part[i] ?? Ratio.ZERO)));
}

const SCALE = 10n ** 36n;

/** Each score is the squared sum of the square roots of the ballots' shares. Roots are rounded down to 18 decimals. */
export function quadraticScores(groups: readonly BallotGroup[], options: number, rules: Rules): Ratio[] {
  const sums = new Array<bigint>(options).fill(0n);
  for (const { choice, weight, ballots } of groups) {
    const given = pointsOf(choice);
    const total = given.reduce((all, [, points]) => all + points, 0n);
    for (const [option, points] of given) {
      add(sums, option, integerSqrt((weight * points * SCALE) / total) * ballots);
    }
  }
  const scores = sums.map((one) => Ratio.of(one * one, SCALE));
  return rules.method?.normalised ? normalizeScores(scores, groups) : scores;
}

/** The scores in the same proportion, so that they add up to the weight of all ballots. */
export function normalizeScores(scores: readonly Ratio[], groups: readonly BallotGroup[]): Ratio[] {
  const all = sumRatios(scores);
  const cast = Ratio.of(groups.reduce((total, group) => total + weightOf(group), 0n));
  return all.numerator === 0n ? [...scores] : scores.map((score) => score.times(cast).dividedBy(all));
}

/** Of n options, the first gets n points and each later one a point less. Tied options share their points equally. */
export function bordaScores(groups: readonly BallotGroup[], options: number, rules: Rules): Ratio[] {
  const halves = new Array<bigint>(options).fill(0n);
  for (const group of groups) {
    const ranks = ranksOf(group.choice);
    const named = new Set(ranks.flat());
    const rest = Array.from({ length: options }, (_, i) => i + 1).filter((option) => !named.has(option));
    let above = 0;
    for (const rank of rules.method?.unranked === "EQUAL_LAST" ? [...ranks, rest] : ranks) {
      const points = BigInt(2 * (options - above) - (rank.length - 1));
      for (const option of rank) {
        add(halves, option, points * weightOf(group));
      }
      above += rank.length;
    }
  }
  return halves.map((one) => Ratio.of(one, 2n));
}

function add(sums: bigint[], option: number, more: bigint): void {
  sums[option - 1] = (sums[option - 1] ?? 0n) + more;
}

export function integerSqrt(square: bigint): bigint {
  if (square < 2n) {
    return square;
  }
  let guess = 1n << BigInt(Math.ceil(square.toString(2).length / 2));
  for (;;) {
    const next = (guess + square / guess) >> 1n;
    if (next >= guess) {
      return guess;
    }
    guess = next;
  }
}
