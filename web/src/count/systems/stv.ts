// Counts a single transferable vote: an option that reaches the quota is elected, and its surplus transfers.
import { type BallotGroup, optionNumbers, type Rules, ranksOf, weightOf } from "../model";
import { maxRatio, Ratio, sumRatios } from "../ratio";
import { type Draw, lowestOptions, type RoundWeights, TieBreaker } from "../tie-breaker";
import { type Round, RoundLog, TransferableBallots } from "./rounds";

/** Ballots with their transfer value. */
type Parcel = [ballots: TransferableBallots, part: Ratio];

const weigh = (parcels: readonly Parcel[]) =>
  sumRatios(parcels.map(([{ weight }, part]) => part.times(Ratio.of(weight))));

export class StvCount {
  readonly elected: number[] = [];
  /** The options that are tied for the last seats. */
  tied: number[] = [];
  readonly quota: Ratio;
  readonly rounds: Round[];
  private readonly seats: number;
  /** The ballots of each option that is neither elected nor eliminated. */
  private readonly hopeful: Map<number, Parcel[]>;
  private readonly surpluses = new Map<number, Parcel[]>();
  /** `won` is an option's weight when it was elected; `held` is what it keeps after its surplus has transferred. */
  private readonly won = new Map<number, Ratio>();
  private readonly held = new Map<number, Ratio>();
  /** The candidates on any ballot, if withdrawals have left a seat for each. They need no first rank. */
  private readonly unopposed: ReadonlySet<number>;
  private readonly ties: TieBreaker;
  private readonly log: RoundLog;

  constructor(
    groups: readonly BallotGroup[],
    private readonly options: number,
    private readonly rules: Rules,
    draw: Draw,
    withdrawn: readonly number[] = [],
  ) {
    this.seats = Number(rules.method?.seats ?? 1);
    this.ties = new TieBreaker(rules, draw);
    this.log = new RoundLog(this.ties);
    this.rounds = this.log.rounds;
    const standing = optionNumbers(options).filter((option) => !withdrawn.includes(option));
    this.hopeful = new Map(standing.map((option) => [option, []]));
    this.unopposed = new Set(
      standing.length > this.seats ? [] : groups.flatMap(({ choice }) => ranksOf(choice).flat()),
    );
    for (const group of groups) {
      this.assign(new TransferableBallots(group.choice, weightOf(group)), Ratio.of(1n));
    }
    this.quota = this.findQuota();
    while (!this.isOverAfterRound()) {}
  }

  /** The weight with which each option was elected or tied; zero for the others. */
  get scores(): Ratio[] {
    return optionNumbers(this.options).map((option) => this.won.get(option) ?? Ratio.ZERO);
  }

  private findQuota(): Ratio {
    const cast = sumRatios(this.standing().values());
    const part = (parts: number) => cast.dividedBy(Ratio.of(BigInt(parts)));
    switch (this.rules.method?.quota) {
      case "HARE":
        return part(this.seats);
      case "HAGENBACH_BISCHOFF":
        return part(this.seats + 1);
      default: {
        const { numerator: top, denominator: bottom } = part(this.seats + 1);
        return Ratio.of(top / bottom + 1n);
      }
    }
  }

  private isOverAfterRound(): boolean {
    const standing = this.standing();
    const shown: RoundWeights = new Map([...this.held, ...standing]);
    let newlyElected = this.reaching(standing, this.quota);
    let isLast = this.elected.length + newlyElected.length === this.seats;
    if (!isLast && this.elected.length + this.hopeful.size <= this.seats) {
      // There are seats for all that are left, so they need no quota.
      newlyElected = this.reaching(standing, null);
      isLast = true;
    }
    for (const option of newlyElected) {
      this.elect(option);
    }
    if (isLast) {
      this.log.record(shown, { elected: newlyElected });
      return true;
    }
    if (this.surpluses.size === 0) {
      return this.eliminate(shown, newlyElected);
    }
    this.transfer(shown, newlyElected);
    return false;
  }

  /** The options that reach the quota, highest weight first. Without a quota: all that have weight or are unopposed. */
  private reaching(standing: RoundWeights, quota: Ratio | null): number[] {
    const enough = this.rules.method?.quota === "HAGENBACH_BISCHOFF" ? 1 : 0;
    return [...standing]
      .filter(([option, weight]) => weight.numerator > 0n || (quota === null && this.unopposed.has(option)))
      .filter(([, weight]) => quota === null || weight.compare(quota) >= enough)
      .sort(([, one], [, other]) => other.compare(one))
      .map(([option]) => option);
  }

  private elect(option: number): void {
    const parcels = this.hopeful.get(option) ?? [];
    const weight = weigh(parcels);
    this.hopeful.delete(option);
    this.elected.push(option);
    this.won.set(option, weight);
    this.held.set(option, weight);
    if (weight.compare(this.quota) > 0) {
      this.surpluses.set(option, parcels);
    }
  }

  /** Transfers the largest surplus. */
  private transfer(shown: RoundWeights, elected: number[]): void {
    const weightWon = (option: number) => this.won.get(option) ?? Ratio.ZERO;
    const waiting = [...this.surpluses.keys()].sort((a, b) => a - b);
    const maxWeight = maxRatio(waiting.map(weightWon));
    const tied = waiting.filter((option) => weightWon(option).equals(maxWeight));
    const { option, by } = this.ties.winner(tied);
    const surplus = maxWeight.minus(this.quota);
    const share = surplus.dividedBy(maxWeight);
    this.log.record(shown, {
      elected,
      transfer: { choice: option, surplus: surplus.toString(), share: share.toString() },
      ...(tied.length > 1 && { tieBreak: by }),
    });
    this.held.set(option, this.quota);
    const parcels = this.surpluses.get(option) ?? [];
    this.surpluses.delete(option);
    for (const [ballots, part] of parcels) {
      this.assign(ballots, part.times(share));
    }
  }

  /** Eliminates the weakest option. If it is tied for the last seat, ends the count instead and returns true. */
  private eliminate(shown: RoundWeights, elected: number[]): boolean {
    const standing = this.standing();
    const last = lowestOptions(standing);
    const least = standing.get(last[0] ?? 0) ?? Ratio.ZERO;
    const isOneTooMany = this.elected.length + this.hopeful.size === this.seats + 1;
    const equals = isOneTooMany && least.numerator > 0n ? this.ties.inseparable(last) : [];
    if (equals.length > 1) {
      const safe = this.reaching(new Map([...standing].filter(([option]) => !equals.includes(option))), null);
      for (const option of safe) {
        this.elect(option);
      }
      this.tied = this.ties.finalTie(equals, least);
      for (const option of this.tied) {
        this.won.set(option, least);
      }
      this.log.record(shown, { elected: [...elected, ...safe] });
      return true;
    }
    const { option, by } = this.ties.eliminated(last, least);
    this.log.record(shown, { elected, eliminated: [option], ...(last.length > 1 && { tieBreak: by }) });
    const parcels = this.hopeful.get(option) ?? [];
    this.hopeful.delete(option);
    for (const [ballots, part] of parcels) {
      this.assign(ballots, part);
    }
    return false;
  }

  private assign(ballots: TransferableBallots, part: Ratio): void {
    const place = ballots.advance((option) => this.hopeful.has(option), this.rules);
    if (typeof place === "number") {
      this.hopeful.get(place)?.push([ballots, part]);
    } else {
      this.log.drop(place, part.times(Ratio.of(ballots.weight)));
    }
  }

  private standing(): RoundWeights {
    return new Map([...this.hopeful].map(([option, parcels]) => [option, weigh(parcels)]));
  }
}
