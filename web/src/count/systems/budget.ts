import type { CountInput, ResultDocument } from "../model";
import { maxRatio, Ratio } from "../ratio";
import { checkThresholds, isApproved, type Measures } from "../thresholds";
import { type Draw, TieBreaker } from "../tie-breaker";

type Allocation = NonNullable<ResultDocument["spending"]>[number];

/** Counts a participatory budget: funds options in the order of their support while the money lasts. */
export function allocateBudget(
  vote: CountInput,
  scores: readonly Ratio[],
  measure: (support: Ratio) => Measures,
  draw: Draw,
): Allocation[] {
  const { method = {}, edition } = vote.rules;
  const ties = new TieBreaker(vote.rules, draw);
  const scoreOf = (option: number) => scores[option - 1] ?? Ratio.ZERO;
  const costOf = (option: number) => BigInt(method.costs?.[option - 1] ?? 0);
  const hasEnoughSupport = (support: Ratio) =>
    support.numerator > 0n && isApproved(checkThresholds(vote, measure(support)));
  let left = BigInt(method.budget ?? 0);
  let isStopped = false;
  let waiting = scores.map((_, i) => i + 1);
  const allocations: Allocation[] = [];

  /** Whether options with the same support compete for the remaining money, so that their order matters. */
  const isContested = (tied: readonly number[], support: Ratio) => {
    const costs = tied.map(costOf);
    const fitting = costs.filter((cost) => cost <= left);
    const wanted = method.misfit === "STOP" ? costs : fitting;
    const isReported = !isStopped && edition === "2" && hasEnoughSupport(support);
    return isReported && fitting.length > 0 && wanted.reduce((all, cost) => all + cost, 0n) > left;
  };
  while (waiting.length > 0) {
    const support = maxRatio(waiting.map(scoreOf));
    const tied = waiting.filter((option) => scoreOf(option).equals(support));
    const { option, by } = ties.loser(tied);
    waiting = waiting.filter((one) => one !== option);
    const cost = costOf(option);
    const answer: Allocation["answer"] = !hasEnoughSupport(support)
      ? "NOT_APPROVED"
      : isStopped
        ? "AFTER_THE_END"
        : cost > left
          ? "TOO_DEAR"
          : "FUNDED";
    allocations.push({
      choice: option,
      support: support.toString(),
      cost: cost.toString(),
      left: left.toString(),
      answer,
      ...(isContested(tied, support) && { tieBreak: by }),
    });
    left -= answer === "FUNDED" ? cost : 0n;
    isStopped ||= answer === "TOO_DEAR" && method.misfit === "STOP";
  }
  return allocations;
}
