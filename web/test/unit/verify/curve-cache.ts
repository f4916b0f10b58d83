// Forged archives share most of their points with the honest one, and the arithmetic takes most of their tests' time.
import { beforeEach, vi } from "vitest";
import * as curve from "../../../src/crypto/curve";

function memoize<Input, Result>(compute: (input: Input) => Result): (input: Input) => Result {
  const results = new Map<Input, Result>();
  return (input) => {
    const result = results.get(input) ?? compute(input);
    results.set(input, result);
    return result;
  };
}

/** Runs three pure functions of the curve once for each input in the calling file. Errors are not cached. */
export function cacheCurveResults(): void {
  const { times } = curve;
  const read = memoize(curve.read);
  const ofBase = memoize(curve.ofBase);
  const multiplesOf = memoize((point: curve.Point) => memoize((factor: bigint) => times(point, factor)));
  beforeEach(() => {
    vi.spyOn(curve, "read").mockImplementation(read);
    vi.spyOn(curve, "ofBase").mockImplementation(ofBase);
    vi.spyOn(curve, "times").mockImplementation((point, factor) => multiplesOf(point)(factor));
  });
}
