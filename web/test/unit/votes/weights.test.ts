// Tests the formatting and parsing of weights with decimals and units.
import { afterEach, beforeAll, expect, it } from "vitest";
import { countVote } from "../../../src/count/count";
import { Ratio } from "../../../src/count/ratio";
import { setLanguage } from "../../../src/i18n/language";
import { loadMessages } from "../../../src/i18n/messages";
import { parseWeight, toWeightInput } from "../../../src/i18n/weight-input";
import { formatWeight } from "../../../src/i18n/weights";
import { SAMPLE_VOTES } from "../../../src/pages/gallery/sample-votes";
import { formatScore, formatScoreWithUnit } from "../../../src/results/format";
import { modelOfResult } from "../../../src/results/view-model";
import { votingSentences } from "../../../src/rules/voting-sentences";

const SHARES = { weightDecimals: 3, weightUnit: "shares" };

beforeAll(() => loadMessages(["result", "rules"], "en"));
afterEach(() => setLanguage("en"));

it("writes every digit of a weight in the reader's format", () => {
  expect(formatWeight("12500", SHARES)).toBe("12.5 shares");
  expect(formatWeight(10n ** 25n + 1n, { weightDecimals: 18 })).toBe("10,000,000.000000000000000001");
  expect(formatWeight("1250", {})).toBe("1,250");
  setLanguage("de");
  expect(formatWeight("1250050", SHARES)).toBe("1.250,05 shares");
});

it.each([
  ["12.5", "12500"],
  ["12,5 shares", "12500"],
  ["0.125", "125"],
  ["1.1250", "1125"],
  ["1,250.5", "1250500"],
  ["1.250,5", "1250500"],
  ["1 250", "1250000"],
  ["1.000.000", "1000000000"],
  ["١٢٫٥", "12500"],
])("reads %s", (typed, weight) => {
  expect(parseWeight(typed, SHARES)).toEqual({ weight });
  expect(parseWeight(toWeightInput(weight, SHARES), SHARES)).toEqual({ weight });
});

it.each([
  ["1.250", "weight-ambiguous"],
  ["1,250", "weight-ambiguous"],
  ["0.0001", "weight-decimals"],
  ["9".repeat(36), "weight-size"],
  ["-1", "weight-form"],
  ["1 2", "weight-form"],
  ["1e3", "weight-form"],
  ["shares", "weight-form"],
])("refuses %s", (typed, rule) => {
  expect(parseWeight(typed, SHARES)).toEqual({ rule });
});

it("names amounts of weight in rules with the unit, and people without", () => {
  const said = (base: "CAST" | "TURNOUT") =>
    votingSentences({ quorum: { base, comparison: "GE", amount: "500" } }, "basic", SHARES).join(" ");

  expect(said("CAST")).toContain("0.5 shares");
  expect(said("TURNOUT")).toContain("500");
  expect(votingSentences({ preset: "compound-bravo" }, "basic", SHARES).join(" ")).toContain("400,000 shares");
});

it.each(SAMPLE_VOTES.map((vote) => [vote.system, vote] as const))(
  "reads the scores of %s with decimals",
  (system, vote) => {
    const frame = { proposalId: "", spaceId: "", startsAt: "", endsAt: "", scheduledEndsAt: "", rulesHash: "" };
    const result = { ...frame, electorateRoot: null, ...countVote(vote) };
    const [first] = modelOfResult(result, vote.rules).scores.filter(({ value }) => value.numerator > 0n);
    const shown = formatScoreWithUnit(
      first?.value.times(Ratio.of(1000n)) ?? Ratio.ZERO,
      modelOfResult(result, vote.rules, SHARES).scoreScale,
    );

    const countsVictories = system === "schulze" || system === "copeland";
    expect(shown.replace(" shares", "")).toBe(
      formatScore(
        first?.value.times(Ratio.of(countsVictories ? 1000n : 1n)) ?? Ratio.ZERO,
        {},
        countsVictories ? 1 : 3,
      ),
    );
    expect(shown.endsWith("shares")).toBe(!countsVictories && !["score", "borda", "quadratic"].includes(system));
  },
);
