// Formats numbers, shares, lists and file sizes for the user's locale.
import { intlFormatter } from "./intl-cache";

/** Whole numbers of any length. Weights come as strings; some have decimals. */
export function formatNumber(value: number | bigint | string): string {
  const { format } = intlFormatter("NumberFormat");
  const [, whole, decimals = 0] = (typeof value === "string" && /^(-?[1-9]\d*)(\.\d+)?$/.exec(value)) || [];
  if (whole === undefined) {
    return format(typeof value === "string" ? Number(value) : value);
  }
  // Formats whole part and decimals separately: Firefox before 116 keeps only 15 digits. Rounding can carry.
  const carry = Number(decimals) < 0.9995 ? 0 : Math.sign(Number(whole));
  return format(BigInt(whole) + BigInt(carry)) + format(Number(decimals)).slice(1);
}

/** The share of `part` in `whole`: "52.4 %". Exact for numbers of any length. */
export function formatShare(part: bigint | string, whole: bigint | string): string {
  return intlFormatter("NumberFormat", { style: "percent", maximumFractionDigits: 1 }).format(shareOf(part, whole));
}

/** `part` / `whole` between 0 and 1. It is rounded, so use it only for display. */
export function shareOf(part: bigint | string, whole: bigint | string): number {
  const all = BigInt(whole);
  return all === 0n ? 0 : Number((BigInt(part) * 100_000n) / all) / 100_000;
}

/** Names in a row: "Ada, Grace and Mei". */
export function formatList(items: string[], type: "conjunction" | "disjunction" = "conjunction"): string {
  return intlFormatter("ListFormat", { type }).format(items);
}

/** "1.2 MB". */
export function formatSize(bytes: number): string {
  const isSmall = bytes < 1e6;
  const value = isSmall ? Math.max(1, Math.round(bytes / 1e3)) : bytes / 1e6;
  const unit = isSmall ? "kilobyte" : "megabyte";
  return intlFormatter("NumberFormat", { style: "unit", unit, maximumFractionDigits: 1 }).format(value);
}
