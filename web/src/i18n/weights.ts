// Formats weights, which are integers in the smallest unit, with the decimals and unit of their space.
import { intlFormatter } from "./intl-cache";
import { formatNumber } from "./numbers";

/** Spaces and proposals have these fields: pass the one that the weight belongs to. */
export interface WeightScale {
  weightDecimals?: number | null | undefined;
  weightUnit?: string | null | undefined;
  /** Rounds amounts from 10,000: "823K". Only for pages that also lead to the exact amount. */
  short?: boolean;
}

/** The stored weight that is displayed as 1. */
export function unitWeight({ weightDecimals }: WeightScale): bigint {
  return BigInt("1".padEnd((weightDecimals ?? 0) + 1, "0"));
}

/** A weight with its unit, in the user's format: "1,250.5 shares". */
export function formatWeight(weight: bigint | string, scale: WeightScale): string {
  return withUnit(formatAmount(weight, scale), scale);
}

export function withUnit(amount: string, { weightUnit }: WeightScale): string {
  return weightUnit ? `${amount} ${weightUnit}` : amount;
}

/** `formatWeight` without the unit. Decimals are formatted separately, because older browsers round long ones. */
export function formatAmount(weight: bigint | string, scale: WeightScale): string {
  const one = unitWeight(scale);
  const whole = BigInt(weight) / one;
  if (scale.short && whole > 9999) {
    return intlFormatter("NumberFormat", { notation: "compact", maximumSignificantDigits: 3 }).format(whole);
  }
  const rest = String(one + (BigInt(weight) % one))
    .slice(1)
    .replace(/0+$/, "");
  const digits = rest.replace(/\d/g, (digit) => formatNumber(digit));
  return formatNumber(whole) + (rest && decimalSeparator() + digits);
}

/** Formats a decimal string, such as "1250.5", in the user's format. */
export function formatDecimal(decimal: string): string {
  const [whole, fraction = ""] = decimal.split(".");
  return formatAmount(whole + fraction, { weightDecimals: fraction.length });
}

export function decimalSeparator(): string {
  const parts = intlFormatter("NumberFormat").formatToParts(0.5);
  return parts.find(({ type }) => type === "decimal")?.value ?? ".";
}
