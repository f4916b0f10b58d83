// Formats the exact scores and shares of a result.
import type { Rules } from "../count/model";
import { Ratio } from "../count/ratio";
import { messages } from "../i18n/messages";
import { formatShare } from "../i18n/numbers";
import { formatAmount, unitWeight, type WeightScale, withUnit } from "../i18n/weights";

const text = messages<typeof import("../i18n/result.en.json")>("result");

/** A score without its unit, with the decimals of the scale but at least `minDecimals`. */
export function formatScore(value: Ratio, scale: WeightScale, minDecimals = 1): string {
  const weightDecimals = Math.max(minDecimals, scale.weightDecimals ?? 0);
  const rounded = value.times(Ratio.of(unitWeight({ weightDecimals }), unitWeight(scale))).toDecimal(0);
  return formatAmount(rounded, { weightDecimals });
}

export function formatScoreWithUnit(value: Ratio, scale: WeightScale): string {
  return withUnit(formatScore(value, scale), scale);
}

export function formatRatioShare(value: Ratio, whole: Ratio): string {
  return formatShare(value.numerator * whole.denominator, value.denominator * whole.numerator);
}

/** A weight that was cast, with the space's unit or as votes: "24 shares", "1 vote". */
export function formatVotes(value: Ratio, scale: WeightScale): string {
  const count = value.dividedBy(Ratio.of(unitWeight(scale))).toNumber();
  return scale.weightUnit
    ? formatScoreWithUnit(value, scale)
    : text("amount", { count, amount: formatScore(value, scale) });
}

/** "Three quarters needed"; null for a simple majority. */
export function formatMajority({ approval }: Rules): string | null {
  const share = Ratio.of(BigInt(approval?.numerator ?? 1), BigInt(approval?.denominator ?? 2));
  const name = `${share.numerator}/${share.denominator}`;
  return name === "1/2" || share.numerator === 0n
    ? null
    : (text.find(`majority.${name}`) ?? text("majority", { share: formatRatioShare(share, Ratio.of(1n)) }));
}
