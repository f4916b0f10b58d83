import { unitWeight, type WeightScale } from "../../../i18n/weights";

/** Converts the weights in rules or actions from one scale to another, after a space changes its decimals. */
export function rescaled<T>(value: T, from: WeightScale, to: WeightScale): T {
  return JSON.parse(JSON.stringify(value), function (name, one) {
    const countsPeople = ["TURNOUT", "PRESENT_OR_REPRESENTED", "PRESENT"].includes(this.base);
    if ((name !== "amount" && name !== "threshold") || typeof one !== "string" || countsPeople) {
      return one;
    }
    // Rounds so that the rule keeps its meaning: "at least 2.5" becomes 3, and "more than 2.5" becomes 2.
    const roundUpBy = this.comparison === "GE" || name === "threshold" ? unitWeight(from) - 1n : 0n;
    return String((BigInt(one) * unitWeight(to) + roundUpBy) / unitWeight(from));
  });
}
