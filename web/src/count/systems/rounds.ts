// Shared by instant runoff and STV: ballots that transfer to their next preference, and the log of rounds.
import { type ResultDocument, type Rules, ranksOf } from "../model";
import { Ratio, sumRatios } from "../ratio";
import type { RoundWeights, TieBreaker } from "../tie-breaker";

export type Round = NonNullable<ResultDocument["rounds"]>[number];
type Inactive = keyof Round["inactive"];

/** Ballots with the same ranking, and how far they have moved through it. */
export class TransferableBallots {
  private readonly passed = new Set<number>();
  private readonly ranks: number[][];
  private next = 0;
  private empty = 0;

  constructor(
    choice: Parameters<typeof ranksOf>[0],
    readonly weight: bigint,
  ) {
    this.ranks = ranksOf(choice);
  }

  /** Returns the next preference that is still running, or the reason why the ballots become inactive. */
  advance(isRunning: (option: number) => boolean, { method = {} }: Rules): number | Inactive {
    while (this.next < this.ranks.length) {
      const rank = this.ranks[this.next++] ?? [];
      if (rank.length === 0) {
        this.empty++;
        continue;
      }
      if (this.empty > Number(method.skippedRanks ?? 0)) {
        return "skipped";
      }
      if (method.duplicate === "EXHAUST" && rank.some((option) => this.passed.has(option))) {
        return "repeated";
      }
      if (method.overvote === "EXHAUST" && rank.length > 1) {
        return "overvoted";
      }
      this.empty = 0;
      for (const option of rank) {
        this.passed.add(option);
      }
      const [only = 0] = rank;
      if (rank.length === 1 && isRunning(only)) {
        return only;
      }
    }
    return "exhausted";
  }
}

/** Records the rounds in the format of a result. */
export class RoundLog {
  readonly rounds: Round[] = [];
  private readonly inactive: Record<Inactive, Ratio> = {
    exhausted: Ratio.ZERO,
    overvoted: Ratio.ZERO,
    repeated: Ratio.ZERO,
    skipped: Ratio.ZERO,
  };

  constructor(private readonly ties: TieBreaker) {}

  drop(why: Inactive, weight: Ratio): void {
    this.inactive[why] = this.inactive[why].plus(weight);
  }

  record(standing: RoundWeights, what: Partial<Pick<Round, "eliminated" | "elected" | "transfer" | "tieBreak">>): void {
    const { exhausted, overvoted, repeated, skipped } = this.inactive;
    this.rounds.push({
      standing: [...standing]
        .sort(([one], [other]) => one - other)
        .map(([choice, weight]) => ({ choice, weight: weight.toString() })),
      continuing: sumRatios(standing.values()).toString(),
      inactive: {
        exhausted: exhausted.toString(),
        overvoted: overvoted.toString(),
        repeated: repeated.toString(),
        skipped: skipped.toString(),
      },
      eliminated: what.eliminated ?? [],
      elected: what.elected ?? [],
      ...(what.transfer && { transfer: what.transfer }),
      ...(what.tieBreak && { tieBreak: what.tieBreak }),
    });
    this.ties.recordRound(standing);
  }
}
