// Breaks ties between options in runoff, STV and budget counts.
import type { Schemas } from "../api/types";
import type { Rules } from "./model";
import type { Ratio } from "./ratio";

type TieBreak = Schemas["TieBreak"];

/** The weight of each option that is still running. */
export type RoundWeights = ReadonlyMap<number, Ratio>;

/** Draws one of several options by a published seed. */
export type Draw = (seed: string, options: readonly number[]) => number;

interface TieDecision {
  option: number;
  by: TieBreak;
}

/** The options with the least weight, in the order of the proposal. */
export function lowestOptions(standing: RoundWeights): number[] {
  const least = [...standing.values()].reduce((one, other) => (one.compare(other) <= 0 ? one : other));
  return [...standing].filter(([, weight]) => weight.equals(least)).map(([option]) => option);
}

/** Chooses between options with equal weight, as the rules say. */
export class TieBreaker {
  private readonly by: TieBreak;
  /** Whether the rules use edition 1 of the count, which does not report when the options' order broke a tie. */
  private readonly isFirstEdition: boolean;
  /** Each option's rank by its weight in earlier rounds; 0 is the weakest. */
  private readonly places = new Map<number, number>();
  private readonly dropped: { option: number; weight: Ratio; equals: number[] }[] = [];

  constructor(
    private readonly rules: Rules,
    private readonly draw: Draw,
  ) {
    this.by = rules.method?.tieBreak ?? "EARLIER_ROUNDS";
    this.isFirstEdition = rules.edition !== "2";
  }

  /** Records a finished round. The latest round in which two options differ decides between them. */
  recordRound(standing: RoundWeights): void {
    const order = (one: [number, Ratio], other: [number, Ratio]) =>
      one[1].compare(other[1]) || this.place(one[0]) - this.place(other[0]);
    const ascending = [...standing].sort(order);
    let place = 0;
    const newPlaces = ascending.map((one, i): [number, number] => {
      const before = ascending[i - 1];
      place = before && order(before, one) < 0 ? i : place;
      return [one[0], place];
    });
    for (const [option, at] of newPlaces) {
      this.places.set(option, at);
    }
  }

  /** The option that loses the tie. */
  loser(tied: readonly number[]): TieDecision {
    const by = this.by;
    const pick = (option = 0, reason = by) => ({ option, by: reason });
    switch (by) {
      case "LISTED":
        return pick(tied[0]);
      case "REVERSED":
        return pick(tied.at(-1));
      case "SEEDED":
        return pick(this.draw(this.rules.method?.seed ?? "", tied));
      case "EARLIER_ROUNDS": {
        const least = this.leastBefore(tied);
        return pick(least[0], least.length === 1 || this.isFirstEdition ? by : "LISTED");
      }
    }
  }

  /** Picks the option to eliminate. If only the list order decided, records it for `finalTie`. */
  eliminated(tied: readonly number[], weight: Ratio): TieDecision {
    const pick = this.loser(tied);
    const equals = this.inseparable(tied);
    if (equals.length > 1) {
      this.dropped.push({ option: pick.option, weight, equals });
    }
    return pick;
  }

  /** The option that wins the tie. */
  winner(tied: readonly number[]): TieDecision {
    let left = [...tied];
    let by = this.by;
    while (left.length > 1) {
      const pick = this.loser(left);
      left = left.filter((option) => option !== pick.option);
      by = pick.by;
    }
    return { option: left[0] ?? 0, by };
  }

  /** The options that only their order in the list could separate. */
  inseparable(tied: readonly number[]): number[] {
    return this.by === "EARLIER_ROUNDS" && !this.isFirstEdition ? this.leastBefore(tied) : [this.loser(tied).option];
  }

  /** All options of a final tie, including those that were eliminated only by their order in the list. */
  finalTie(tied: readonly number[], weight: Ratio): number[] {
    const sharing = new Set(tied);
    for (const one of [...this.dropped].reverse()) {
      if (one.weight.equals(weight) && one.equals.some((option) => sharing.has(option))) {
        sharing.add(one.option);
      }
    }
    return [...sharing].sort((a, b) => a - b);
  }

  private leastBefore(tied: readonly number[]): number[] {
    const least = Math.min(...tied.map((option) => this.place(option)));
    return tied.filter((option) => this.place(option) === least);
  }

  private place(option: number): number {
    return this.by === "EARLIER_ROUNDS" ? (this.places.get(option) ?? 0) : 0;
  }
}
