// Forged archives share most of their points with the honest one, and the arithmetic takes most of their tests' time.
import { beforeEach, vi } from "vitest";
import * as curve from "../../../src/crypto/curve";

function memoize<Input extends unknown[], Result>(
  compute: (...input: Input) => Result,
  keyOf: (...input: Input) => unknown,
): (...input: Input) => Result {
  const results = new Map<unknown, Result>();
  return (...input) => {
    const key = keyOf(...input);
    const result = results.get(key) ?? compute(...input);
    results.set(key, result);
    return result;
  };
}

/** Runs three pure functions of the curve once for each input in the calling file. Errors are not cached. */
export function cacheCurveResults(): void {
  const read = memoize(curve.decodePoint, (text) => text);
  const timesBase = memoize(curve.timesBase, (factor) => factor);
  const publicSum = memoize(curve.publicSum, (...terms) =>
    terms.map(([point, factor]) => `${curve.encodePoint(point)} ${factor}`).join(),
  );
  beforeEach(() => {
    vi.spyOn(curve, "decodePoint").mockImplementation(read);
    vi.spyOn(curve, "timesBase").mockImplementation(timesBase);
    vi.spyOn(curve, "publicSum").mockImplementation(publicSum);
  });
}
