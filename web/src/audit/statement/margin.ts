// Computes a vote's margin: how much weight could have changed its outcome. Mirrors `Margin` in the `tally` library.
import type { Schemas } from "../../api/types";
import { noneOption, type ResultDocument, type Rules } from "../../count/model";

type ResultThreshold = Schemas["ResultBar"];

/** A part of the electorate: its weight, and how many voters own that. */
export interface Share {
  weight: bigint;
  members: number;
}

/** If less than the margin is cast differently, added or taken away, the outcome stays the same. */
export interface Margin {
  /** Null if only the head count of a quorum matters. */
  weight: bigint | null;
  /** Null unless the quorum counts heads. */
  members: bigint | null;
}

export const countsHeads = ({ base }: ResultThreshold): boolean =>
  ["TURNOUT", "PRESENT_OR_REPRESENTED", "PRESENT"].includes(base);

/** Whether the rules really set this threshold. False for "at least 0", which every vote reaches. */
export const isThresholdSet = (bar: ResultThreshold | undefined): bar is ResultThreshold =>
  !!bar && (bar.comparison !== "GE" || bar.right !== "0");

/** Null for systems in which a ballot does not simply add its weight to totals. */
export function marginOf(result: ResultDocument, rules: Rules): Margin | null {
  const { quorum } = result;
  const weights = result.outcome === "NO_QUORUM" ? [] : countMargins(result, rules);
  if (weights === null || (result.sealed && quorum.holds)) {
    return null;
  }
  const ofQuorum = isThresholdSet(quorum) ? distance(quorum) : null;
  const all = ofQuorum === null || countsHeads(quorum) ? weights : [...weights, ofQuorum];
  return {
    weight: [...all].sort((one, other) => Number(one - other))[0] ?? null,
    members: countsHeads(quorum) ? ofQuorum : null,
  };
}

/** Lowers a secret vote's margin in members: it has no result with fewer than `leastBallots` encrypted ballots. */
export function withBallotMinimum(margin: Margin | null, ballots: number, { leastBallots }: Rules): Margin | null {
  if (margin === null || Number(leastBallots ?? 1) <= 1) {
    return margin;
  }
  const spare = Math.max(1, ballots - Number(leastBallots) + 1);
  return { ...margin, members: BigInt(Math.min(spare, Number(margin.members ?? spare))) };
}

/** Whether this share is large enough to change the outcome. */
export function reachesMargin({ weight, members }: Share, margin: Margin | null): boolean {
  return (
    weight > 0n &&
    (margin === null ||
      (margin.weight !== null && weight >= margin.weight) ||
      (margin.members !== null && members >= margin.members))
  );
}

function countMargins(result: ResultDocument, rules: Rules): bigint[] | null {
  if (result.sealed || rules.survey || rules.defaultOption?.quorum || rules.defaultOption?.majorities) {
    return null;
  }
  if (result.system === "basic") {
    return motionMargins(result);
  }
  if (result.system === "single-choice" || result.system === "approval") {
    return optionMargins(result, noneOption(rules, result.scores.length));
  }
  return result.system === "optimistic" ? [] : null;
}

function motionMargins({ approval, minimumApproval, veto, scores }: ResultDocument): bigint[] {
  const distances = [approval, minimumApproval, veto].filter(isThresholdSet).map((bar) => distance(bar));
  // Nothing passes without weight in favour, even if every threshold holds.
  const inFavour = roundedUp(BigInt(scores[0]?.score ?? 0), 1n);
  return !isThresholdSet(approval) || approval.holds ? [...distances, inFavour] : distances;
}

function optionMargins(result: ResultDocument, none: number | null): bigint[] {
  const { winners, election, approval, minimumApproval, eligible } = result;
  const scores = result.scores
    .filter(({ choice }) => !eligible.withdrawn?.includes(choice))
    .map(({ choice, score }) => ({ choice, score: BigInt(score) }));
  const standing = [...new Set([...winners, ...(election?.secondRound ?? [])])];
  // A ballot that goes from one option to another closes their gap by twice its weight.
  const gaps = (some: readonly number[]) =>
    scores
      .filter(({ choice }) => some.includes(choice))
      .flatMap((inside) =>
        scores.filter(({ choice }) => !some.includes(choice)).map(({ score }) => roundedUp(inside.score - score, 2n)),
      );
  const emptySeats = Math.max(0, Number(election?.seats ?? 1) - winners.length);
  // A tie for the last place in a second round lets more than two stand for a seat.
  const hasTie = result.tied.length > 0 || standing.length - winners.length > 2 * emptySeats;
  return [
    ...[approval, minimumApproval]
      .filter(isThresholdSet)
      .flatMap((bar) => scores.map(({ score }) => distance(bar, score))),
    ...scores.filter(({ choice }) => winners.includes(choice)).map(({ score }) => score),
    ...(hasTie || (emptySeats > 0 && !approval) ? [1n] : []),
    ...[winners, standing, none === null ? [] : [none]].flatMap(gaps),
  ];
}

/** The weight needed to flip a threshold. Each unit of weight changes the lead by at most the denominator. */
function distance(bar: ResultThreshold, measured = BigInt(bar.measured)): bigint {
  const denominator = BigInt(bar.denominator);
  const lead = measured * denominator - BigInt(bar.right);
  return roundedUp(lead >= 0n && bar.comparison === "GE" ? lead + 1n : lead, denominator);
}

/** Divides the absolute amount and rounds up; the result is at least 1. */
function roundedUp(amount: bigint, divisor: bigint): bigint {
  return ((amount < 0n ? -amount : amount) + divisor - 1n) / divisor || 1n;
}
