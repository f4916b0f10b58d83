// Exact fractions of big integers.
const DECIMALS = 18;

/** An exact fraction in lowest terms. Scores are never rounded before they are compared. */
export class Ratio {
  static readonly ZERO = new Ratio(0n, 1n);

  private constructor(
    readonly numerator: bigint,
    readonly denominator: bigint,
  ) {}

  static of(numerator: bigint, denominator = 1n): Ratio {
    const sign = denominator < 0n ? -1n : 1n;
    const common = gcd(numerator, denominator) * sign;
    return new Ratio(numerator / common, denominator / common);
  }

  /** Reads numbers as the API writes them: `12`, `6.25` or `39/2`. */
  static parse(text: string): Ratio {
    const [numerator = "0", denominator = "1"] = text.split("/");
    const [whole = "0", decimals = ""] = numerator.split(".");
    return Ratio.of(BigInt(whole + decimals), BigInt(denominator) * 10n ** BigInt(decimals.length));
  }

  plus(other: Ratio): Ratio {
    return Ratio.of(
      this.numerator * other.denominator + other.numerator * this.denominator,
      this.denominator * other.denominator,
    );
  }

  minus(other: Ratio): Ratio {
    return this.plus(new Ratio(-other.numerator, other.denominator));
  }

  times(other: Ratio): Ratio {
    return Ratio.of(this.numerator * other.numerator, this.denominator * other.denominator);
  }

  dividedBy(other: Ratio): Ratio {
    return Ratio.of(this.numerator * other.denominator, this.denominator * other.numerator);
  }

  /** A comparator for sorting. */
  compare(other: Ratio): number {
    const difference = this.numerator * other.denominator - other.numerator * this.denominator;
    return difference < 0n ? -1 : difference > 0n ? 1 : 0;
  }

  equals(other: Ratio): boolean {
    return this.numerator === other.numerator && this.denominator === other.denominator;
  }

  get isWhole(): boolean {
    return this.denominator === 1n;
  }

  /** A decimal number for people, rounded half up to at most 18 decimals. */
  toDecimal(decimals = DECIMALS): string {
    const scale = 10n ** BigInt(decimals);
    const scaled = (this.numerator * scale * 2n + this.denominator) / (this.denominator * 2n);
    const rest = (scaled % scale).toString().padStart(decimals, "0").replace(/0+$/, "");
    return `${scaled / scale}${rest && `.${rest}`}`;
  }

  /** The exact value: `12` or `39/2`. */
  toString(): string {
    return this.isWhole ? this.numerator.toString() : `${this.numerator}/${this.denominator}`;
  }

  /** Only for drawing. */
  toNumber(): number {
    // Scale both down alike, so that neither overflows to infinity.
    const extra = BigInt(Math.max(0, this.numerator.toString().length - 200, this.denominator.toString().length - 200));
    const scale = 10n ** extra;
    return Number(this.numerator / scale) / Math.max(1, Number(this.denominator / scale));
  }
}

export function sumRatios(all: Iterable<Ratio>): Ratio {
  return [...all].reduce((total, one) => total.plus(one), Ratio.ZERO);
}

export function maxRatio(all: readonly Ratio[]): Ratio {
  return all.reduce((best, one) => (one.compare(best) > 0 ? one : best), Ratio.ZERO);
}

function gcd(one: bigint, other: bigint): bigint {
  let [a, b] = [one < 0n ? -one : one, other < 0n ? -other : other];
  while (b > 0n) {
    [a, b] = [b, a % b];
  }
  return a === 0n ? 1n : a;
}
