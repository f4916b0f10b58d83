// Formats the exact scores and shares of a result.

import type { Rules } from "../count/model";
import { Ratio } from "../count/ratio";
import { messages } from "../i18n/messages";
import { formatShare } from "../i18n/numbers";
import { formatAmount, unitWeight, type WeightScale, withUnit } from "../i18n/weights";
import { resultKindOf } from "./result-kinds";
import type { TallyViewModel } from "./view-model";

const text = messages<typeof import("../i18n/result.en.json")>("result");

/** A score without its unit, with the decimals of the scale but at least `minDecimals`. */
export function formatScore(value: Ratio, scale: WeightScale, minDecimals = 1): string {
  const weightDecimals = Math.max(minDecimals, scale.weightDecimals ?? 0);
  const rounded = value.times(Ratio.of(unitWeight({ weightDecimals }), unitWeight(scale))).toDecimal(0);
  return formatAmount(rounded, { ...scale, weightDecimals });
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

/** Abbreviates large amounts in token votes, unless different scores or thresholds would then look equal. */
export function withShortAmounts(model: TallyViewModel): TallyViewModel {
  const shorten = (scale: WeightScale) => ({ ...scale, short: true });
  const isLarge = (value: Ratio) =>
    formatScore(value, shorten(model.scoreScale)) !== formatScore(value, model.scoreScale);
  if (!resultKindOf(model.rules).shortensAmounts || !model.scores.some(({ value }) => isLarge(value))) {
    return model;
  }
  const values = [
    ...model.scores.map(({ value }) => value),
    ...model.thresholds.filter(({ holds }) => !holds).flatMap(({ measured, needed }) => [measured, Ratio.of(needed)]),
  ];
  const distinct = (scale: WeightScale) => new Set(values.map((value) => formatScore(value, scale))).size;
  return distinct(shorten(model.scoreScale)) < distinct(model.scoreScale)
    ? model
    : { ...model, scale: shorten(model.scale), scoreScale: shorten(model.scoreScale) };
}
