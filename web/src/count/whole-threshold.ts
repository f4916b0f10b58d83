/**
 * Rounds the threshold `numerator / denominator` to whole votes without changing which counts reach it: "at least 66.7"
 * (GE) becomes "at least 67", and "more than 66.7" (GT) becomes "more than 66".
 */
export function wholeThreshold(numerator: bigint, denominator: bigint, comparison: string): bigint {
  return (numerator + (comparison === "GE" ? denominator - 1n : 0n)) / denominator;
}
