// Tests the words and shares of results that count those present.
import { beforeAll, expect, it } from "vitest";
import { countVote } from "../../../src/count/count";
import { withDefaultRules } from "../../../src/count/defaults";
import { loadMessages } from "../../../src/i18n/messages";
import { summarizeResult } from "../../../src/results/result-summary";
import { formatOptionShare } from "../../../src/results/shares";
import { modelOfResult } from "../../../src/results/view-model";

const HALF = { comparison: "GE", numerator: "1", denominator: "2" };

beforeAll(() => loadMessages(["common", "result"], "en"));

/** Four of ten members are there, with a weight of 8.00. A weight of 2.00 votes in favour. */
function counted(more) {
  const rules = withDefaultRules("basic", more);
  const eligible = { weight: "2000", voters: "10", present: { voters: "4", weight: "800" } };
  const groups = [{ choice: 1, weight: 200n, ballots: 1n }];
  const result = countVote({ system: "basic", rules, choices: ["For", "Against"], eligible, groups });
  return { result, model: modelOfResult(result, rules, { weightDecimals: 2 }) };
}

it("names a missed quorum of people without the decimals of weights", () => {
  const { result, model } = counted({ quorum: { base: "PRESENT", ...HALF } });

  expect(summarizeResult(result, "QUORUM", model).why).toBe("Present or represented: 4. It took at least 5.");
});

it("gives shares of the weight that is present if the majority is of it", () => {
  expect(formatOptionShare(counted({ approval: { base: "PRESENT_WEIGHT", ...HALF } }).model, 1)).toBe("25%");
});

it("says that it is online ballots that a vote with paper lacks", () => {
  const { result, model } = counted({ paper: true, leastBallots: "3" });

  expect(summarizeResult({ ...result, sealed: "FEW_BALLOTS" }, "QUORUM", model).why).toMatch(
    /3 people have voted online/,
  );
});
