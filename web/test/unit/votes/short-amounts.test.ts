// Tests how token votes write amounts and addresses.
import { expect, it } from "vitest";
import { Ratio } from "../../../src/count/ratio";
import { shortAddress } from "../../../src/i18n/names";
import { formatScoreWithUnit, withShortAmounts } from "../../../src/results/format";
import type { TallyViewModel } from "../../../src/results/view-model";
import { TOKEN_RULE } from "../../vote-fixtures.mjs";

function written(weights: bigint[], changes = {}) {
  const scale = { weightDecimals: 2, weightUnit: "KELP" };
  const scores = weights.map((weight) => ({ value: Ratio.of(weight) }));
  const model = { rules: { token: TOKEN_RULE }, scale, scoreScale: scale, scores, thresholds: [], ...changes };
  const { scoreScale } = withShortAmounts(model as unknown as TallyViewModel);
  return scores.map(({ value }) => formatScoreWithUnit(value, scoreScale));
}

it("shortens only large amounts of tokens", () => {
  expect(written([82304526n, 420050n])).toEqual(["823K KELP", "4,200.5 KELP"]);
  expect(written([82304526n], { rules: {} })).toEqual(["823,045.26 KELP"]);
});

it("keeps a close result and a narrowly missed threshold exact", () => {
  const thresholds = [{ holds: false, measured: Ratio.of(9999900n), needed: 10000000n }];
  expect(written([82304526n, 82300000n])).toEqual(["823,045.26 KELP", "823,000 KELP"]);
  expect(written([9999900n], { thresholds })).toEqual(["99,999 KELP"]);
});

it("spells an address in lower case", () => {
  expect(shortAddress("0x70997970C51812dc3A010C7d01b50e0d17dc79C8")).toBe("0x7099…79c8");
});
