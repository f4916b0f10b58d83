// Tests that the words of a result name the rule that has left a seat empty or a budget unspent.
import { beforeAll, expect, it } from "vitest";
import { countVote } from "../../../src/count/count";
import { decidedBy } from "../../../src/count/decided-by";
import { withDefaultRules } from "../../../src/count/defaults";
import type { Rules, VotingSystem } from "../../../src/count/model";
import { loadMessages } from "../../../src/i18n/messages";
import { summarizeResult } from "../../../src/results/result-summary";
import { modelOfResult } from "../../../src/results/view-model";

const HALF: Rules = { approval: { base: "CAST", comparison: "GT", numerator: "1", denominator: "2" } };
const THREE: Rules = { minimumApproval: { comparison: "GE", amount: "3" } };
const TWO_SEATS: Rules = { method: { seats: "2" } };
const BUDGET: Rules = { method: { budget: "9", costs: ["1", "1", "1"] } };

beforeAll(() => loadMessages(["common", "result"], "en"));

function why(system: VotingSystem, more: Rules, ...ballots: number[][]) {
  const rules = withDefaultRules(system, more);
  const groups = ballots.map((choice) => ({ choice, weight: 1n, ballots: 1n }));
  const eligible = { weight: "9", voters: "9" };
  const counted = countVote({ system, rules, choices: ["Ana", "Bo", "Chen"], eligible, groups });
  const result = counted as Parameters<typeof summarizeResult>[0];
  return summarizeResult(result, decidedBy(counted), modelOfResult(result, rules)).why;
}

it("names the threshold that each candidate has missed", () => {
  expect(why("approval", { ...TWO_SEATS, ...HALF }, [1, 2], [1], [1])).toBe(
    "Seats filled: 1 of 2. Without the required majority: Bo. Without a vote: Chen.",
  );
  expect(why("approval", { ...TWO_SEATS, ...THREE }, [1, 2, 3], [1, 2], [1])).toBe(
    "Seats filled: 1 of 2. Below the minimum of votes: Bo and Chen.",
  );
  expect(why("approval", { ...TWO_SEATS, defaultOption: {} }, [1, 2], [1], [3])).toBe(
    "Seats filled: 1 of 2. Not ahead of “none of the others”: Bo.",
  );
});

it("names no threshold if all seats are filled", () => {
  expect(why("approval", { ...TWO_SEATS, ...HALF }, [1, 2], [1, 2], [3])).toBe("Seats filled: 2 of 2.");
});

it("names the tie rule", () => {
  expect(why("approval", { ...TWO_SEATS, ties: "RUNOFF" }, [1, 2], [1, 3])).toContain("call for a second round");
  expect(why("approval", { ...TWO_SEATS, ties: "STATUS_QUO" }, [1, 2], [1, 3])).toContain("draw no lots");
  expect(why("approval", { ties: "RUNOFF" }, [1], [2])).toContain("call for a second round");
});

it("names the threshold that has left a budget unspent", () => {
  expect(why("budget", { ...BUDGET, ...THREE }, [1, 2, 3])).toBe("Below the minimum of votes: Ana, Bo, and Chen.");
});
