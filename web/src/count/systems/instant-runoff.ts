// Counts an instant runoff: until an option has a majority, the last one is eliminated and its ballots transfer.
import { type BallotGroup, optionNumbers, type Rules, weightOf } from "../model";
import { maxRatio, Ratio, sumRatios } from "../ratio";
import { type Draw, lowestOptions, type RoundWeights, TieBreaker } from "../tie-breaker";
import { type Round, RoundLog, TransferableBallots } from "./rounds";

export interface RunoffResult {
  scores: Ratio[];
  /** The winner, or the options that share the lead. */
  leaders: number[];
  rounds: Round[];
}

export function countInstantRunoff(
  groups: readonly BallotGroup[],
  options: number,
  rules: Rules,
  draw: Draw,
): RunoffResult {
  const ties = new TieBreaker(rules, draw);
  const log = new RoundLog(ties);
  const held = new Map(optionNumbers(options).map((option): [number, TransferableBallots[]] => [option, []]));
  const transfer = (ballots: TransferableBallots) => {
    const place = ballots.advance((option) => held.has(option), rules);
    if (typeof place === "number") {
      held.get(place)?.push(ballots);
    } else {
      log.drop(place, Ratio.of(ballots.weight));
    }
  };
  for (const group of groups) {
    transfer(new TransferableBallots(group.choice, weightOf(group)));
  }
  for (;;) {
    const standing: RoundWeights = new Map(
      [...held].map(([option, all]) => [option, Ratio.of(all.reduce((together, { weight }) => together + weight, 0n))]),
    );
    const leaders = leadersOf(standing, rules);
    if (leaders.length > 0) {
      log.record(standing, { elected: leaders.length === 1 ? leaders : [] });
      return toResult(standing, leaders, ties, options, log.rounds);
    }
    const { leaving, tieBreak } = optionsToEliminate(standing, rules, ties);
    log.record(standing, { eliminated: leaving, ...(tieBreak && { tieBreak }) });
    const loose = leaving.flatMap((option) => held.get(option) ?? []);
    for (const option of leaving) {
      held.delete(option);
    }
    loose.forEach(transfer);
  }
}

function toResult(
  standing: RoundWeights,
  leaders: number[],
  ties: TieBreaker,
  options: number,
  rounds: Round[],
): RunoffResult {
  const scores = new Map(standing);
  const maxWeight = standing.get(leaders[0] ?? 0) ?? Ratio.ZERO;
  const sharing = leaders.length > 1 ? ties.finalTie(leaders, maxWeight) : leaders;
  for (const option of sharing) {
    scores.set(option, maxWeight);
  }
  return { scores: optionNumbers(options).map((option) => scores.get(option) ?? Ratio.ZERO), leaders: sharing, rounds };
}

/** The winner, or the options in a final tie for the lead; empty if another round is needed. */
function leadersOf(standing: RoundWeights, { method }: Rules): number[] {
  const continuing = sumRatios(standing.values());
  if (continuing.numerator === 0n) {
    return [...standing.keys()];
  }
  const best = maxRatio([...standing.values()]);
  const hasMajority = best.plus(best).compare(continuing) > 0;
  return standing.size <= 2 || (hasMajority && method?.stop !== "TWO_LEFT")
    ? [...standing].filter(([, weight]) => weight.equals(best)).map(([option]) => option)
    : [];
}

function optionsToEliminate(standing: RoundWeights, { method }: Rules, ties: TieBreaker) {
  const forced = (method?.leaveFirst ?? []).filter((option) => standing.has(option)).sort((a, b) => a - b);
  if (forced.length > 0) {
    return { leaving: forced, tieBreak: undefined };
  }
  const together = method?.elimination === "BATCH" ? batchToEliminate(standing, method.stop === "TWO_LEFT") : [];
  const last = lowestOptions(standing);
  if (together.length > 1 || last.length === 1) {
    return { leaving: together.length > 1 ? together : last, tieBreak: undefined };
  }
  const pick = ties.eliminated(last, standing.get(last[0] ?? 0) ?? Ratio.ZERO);
  return { leaving: [pick.option], tieBreak: pick.by };
}

/** The options that together have less than the next one, and so can be eliminated at once. */
function batchToEliminate(standing: RoundWeights, keepsTwo: boolean): number[] {
  const ascending = [...standing].sort(([, one], [, other]) => one.compare(other));
  let leaving: number[] = [];
  let below = Ratio.ZERO;
  ascending.forEach(([, weight], i) => {
    if (below.compare(weight) < 0 && (!keepsTwo || ascending.length - i >= 2)) {
      leaving = ascending.slice(0, i).map(([option]) => option);
    }
    below = below.plus(weight);
  });
  return leaving.sort((a, b) => a - b);
}
