// Tests the words and shares of results that count those present.
import { beforeAll, expect, it } from "vitest";
import { countVote } from "../../../src/count/count";
import { decidedBy } from "../../../src/count/decided-by";
import { withDefaultRules } from "../../../src/count/defaults";
import { loadMessages } from "../../../src/i18n/messages";
import { summarizeResult } from "../../../src/results/result-summary";
import { formatOptionShare } from "../../../src/results/shares";
import { describeTurnout } from "../../../src/results/turnout";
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

/** Seven of ten members are there, with 33 of 41 shares. Each ballot is a choice and a weight. */
function inHall(ballots, { system = "basic", more = {}, scale = { weightUnit: "shares" } } = {}) {
  const rules = withDefaultRules(system, more);
  const eligible = { weight: "41", voters: "10", present: { voters: "7", weight: "33" } };
  const groups = ballots.map(([choice, weight]) => ({ choice, weight: BigInt(weight), ballots: 1n }));
  const result = countVote({ system, rules, choices: ["For", "Against", "Abstain"], eligible, groups });
  const model = modelOfResult(result, rules, scale);
  return {
    ...summarizeResult(result, decidedBy(result), model),
    turnout: describeTurnout.bind(null, result, model, null),
  };
}

const ALL = Object.entries({ 1: 24, 2: 9 }).map(([choice, weight]) => [Number(choice), weight]);

it("names the unit of a result, and the majority that it needs", () => {
  const needing = (numerator, denominator) => ({ approval: { ...HALF, base: "FOR_AGAINST", numerator, denominator } });

  expect(inHall(ALL).why).toBe("24 shares for, 9 against.");
  expect(
    inHall(
      [
        [1, 1],
        [2, 3],
      ],
      { scale: {} },
    ).why,
  ).toBe("1 vote for, 3 against.");
  expect(inHall([[1, 1]], { scale: {} }).why).toBe("1 vote for, 0 against.");
  expect(inHall(ALL, { more: needing("3", "4") }).why).toBe(
    "24 shares for, 9 against. It needed at least 25 shares in favour. Three quarters needed.",
  );
  expect(inHall(ALL, { more: needing("3", "5"), scale: {} }).why).toBe("24 votes for, 9 against. 60% needed.");
});

it("counts represented members as having voted, and gives the weight if their number is unknown", () => {
  expect(inHall(ALL).turnout({}).sentence).toBe("7 of 7 voted.");
  expect(inHall([[1, 24]]).turnout({ voted: 5 }).sentence).toBe("5 of 7 voted.");
  expect(inHall([[1, 24]]).turnout({}).sentence).toBe("Votes cast: 24 of 33 shares present or represented.");
  expect(inHall(ALL).turnout().sentence, "by post").toMatch(/^2 of 10 people voted/);
});

it.each([
  ["basic", {}, "No one voted"],
  ["basic", { quorum: { base: "CAST", ...HALF } }, "No one voted"],
  ["approval", { method: { seats: "2" } }, "No one voted"],
  ["optimistic", {}, "Accepted"],
])("calls a %s vote with %j and no ballot: %s", (system, more, headline) => {
  expect(inHall([], { system, more }).headline).toBe(headline);
});
