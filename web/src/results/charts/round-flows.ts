// Computes the data of the runoff and STV chart: a row (lane) for each option, and the votes that transfer between
// rounds. The numbers are floating-point, so they are only for drawing.
import { maxRatio, Ratio, sumRatios } from "../../count/ratio";
import type { Round } from "../../count/systems/rounds";

/** More lanes cannot be told apart. The weakest options share the last one. */
const MAX_LANES = 8;

/** One option across all rounds, or several weak options that share a lane. */
export interface Lane {
  /** Empty for ballots that no longer count. */
  choices: number[];
  /** The lane's weight in each round. */
  weights: number[];
  /** The round, from 0, in which it was elected or eliminated; -1 if it was not. */
  elected: number;
  eliminated: number;
}

/** Weight that moves from one round to the next. `from` and `to` are lanes. */
export interface RoundFlow {
  round: number;
  from: number;
  to: number;
  weight: number;
}

export interface RoundFlows {
  lanes: Lane[];
  flows: RoundFlow[];
}

export function roundFlowsOf(rounds: readonly Round[], options: number): RoundFlows {
  const groups = groupsOf(rounds, options);
  const has = (choices: readonly number[], round: Round) =>
    sumRatios(round.standing.filter(({ choice }) => choices.includes(choice)).map(({ weight }) => Ratio.parse(weight)));
  const lanes = groups.map(
    (choices): Lane => ({
      choices,
      weights: rounds.map((round) => has(choices, round).toNumber()),
      elected: rounds.findIndex(({ elected }) => choices.some((choice) => elected.includes(choice))),
      eliminated: rounds.findIndex(({ eliminated }) => choices.some((choice) => eliminated.includes(choice))),
    }),
  );
  const inactive = rounds.map((round) => sumRatios(Object.values(round.inactive).map(Ratio.parse)).toNumber());
  if (inactive.some((weight) => weight > 0)) {
    lanes.push({ choices: [], weights: inactive, elected: -1, eliminated: -1 });
  }
  const flows = rounds.slice(1).flatMap((_, round) => flowsAfterRound(lanes, rounds, round));
  return { lanes, flows };
}

/** Assigns the options to lanes, the strongest first. */
function groupsOf(rounds: readonly Round[], options: number): number[][] {
  const best = (choice: number) =>
    maxRatio(
      rounds.flatMap(({ standing }) =>
        standing.filter((one) => one.choice === choice).map(({ weight }) => Ratio.parse(weight)),
      ),
    );
  const all = Array.from({ length: options }, (_, i) => ({ choice: i + 1, most: best(i + 1) }))
    .sort((one, other) => other.most.compare(one.most))
    .map(({ choice }) => choice);
  const own = all.length > MAX_LANES ? all.slice(0, MAX_LANES - 1) : all;
  const rest = all.slice(own.length);
  return [...own.map((choice) => [choice]), ...(rest.length > 0 ? [rest] : [])];
}

/** Distributes the weight that leaves lanes after a round to the lanes that gain in the next one. */
function flowsAfterRound(lanes: readonly Lane[], rounds: readonly Round[], round: number): RoundFlow[] {
  const { eliminated = [], transfer, standing = [] } = rounds[round] ?? {};
  const leaving = lanes.map(({ choices }) => {
    const dropped = standing.filter(({ choice }) => eliminated.includes(choice) && choices.includes(choice));
    const surplus = transfer && choices.includes(transfer.choice) ? Ratio.parse(transfer.surplus) : Ratio.ZERO;
    return sumRatios(dropped.map(({ weight }) => Ratio.parse(weight)))
      .plus(surplus)
      .toNumber();
  });
  const all = leaving.reduce((one, other) => one + other, 0);
  return lanes.flatMap(({ weights }, to) => {
    const stays = (weights[round] ?? 0) - (leaving[to] ?? 0);
    const gain = (weights[round + 1] ?? 0) - stays;
    const moved = leaving.map(
      (weight, from): RoundFlow => ({ round, from, to, weight: all === 0 ? 0 : (gain * weight) / all }),
    );
    return [{ round, from: to, to, weight: stays }, ...moved.filter(({ from }) => from !== to)].filter(
      ({ weight }) => weight > all * 1e-6,
    );
  });
}
