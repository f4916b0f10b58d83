// Tests what results show.
import { afterEach, beforeAll, describe, expect, it } from "vitest";
import { countVote } from "../../../src/count/count";
import { decidedBy } from "../../../src/count/decided-by";
import { withDefaultRules } from "../../../src/count/defaults";
import { LANGUAGES, type Language, setLanguage } from "../../../src/i18n/language";
import { loadMessages } from "../../../src/i18n/messages";
import { SAMPLE_VOTES } from "../../../src/pages/gallery/sample-votes";
import { roundFlowsOf } from "../../../src/results/charts/round-flows";
import { summarizeResult } from "../../../src/results/result-summary";
import { formatOptionShare } from "../../../src/results/shares";
import { axisMaximum, fractionOf, modelOfResult } from "../../../src/results/view-model";
import { SYSTEMS } from "../../vote-fixtures.mjs";

const languages = Object.keys(LANGUAGES) as Language[];
const frame = { proposalId: "", spaceId: "", startsAt: "", endsAt: "", scheduledEndsAt: "", rulesHash: "" };
const resultOf = (vote: (typeof SAMPLE_VOTES)[number]) => ({ ...frame, electorateRoot: null, ...countVote(vote) });

beforeAll(async () => {
  for (const language of languages) {
    await loadMessages(["result"], language);
  }
});
afterEach(() => setLanguage("en"));

it("has an example of each voting system", () => {
  expect(new Set(SAMPLE_VOTES.map(({ system }) => system))).toEqual(new Set(SYSTEMS));
});

describe.each(SAMPLE_VOTES.map((vote) => [vote.system, vote] as const))("a result of %s", (_, vote) => {
  it.each(languages)("says who won and why in %s", (language) => {
    setLanguage(language);
    const result = resultOf(vote);

    const { headline, why } = summarizeResult(result, decidedBy(result), modelOfResult(result, vote.rules));

    // A key or a place that was not filled would show.
    expect(`${headline} ${why}`).not.toMatch(/[{}]|undefined|NaN|why\.|lead\./);
    expect(why.length).toBeGreaterThan(5);
  });

  it("has bars that fit", () => {
    const shown = modelOfResult(resultOf(vote), vote.rules);
    const parts = shown.scores.map(({ value }) => fractionOf(value, axisMaximum(shown)));

    expect(Math.min(...parts)).toBeGreaterThanOrEqual(0);
    expect(Math.max(...parts)).toBeLessThanOrEqual(1);
    expect(Math.max(...parts)).toBeGreaterThan(0);
  });
});

it.each(["ranked-choice", "stv"])("the bands of %s lose no vote on the way", (system) => {
  const vote = SAMPLE_VOTES.find((one) => one.system === system);
  const { rounds = [], scores } = resultOf(vote ?? (SAMPLE_VOTES[0] as (typeof SAMPLE_VOTES)[number]));
  const { lanes, flows } = roundFlowsOf(rounds, scores.length);

  expect(rounds.length).toBeGreaterThan(2);
  for (const [lane, { weights }] of lanes.entries()) {
    for (const round of rounds.keys()) {
      const sum = (side: "from" | "to", at: number) =>
        flows.filter((flow) => flow.round === at && flow[side] === lane).reduce((all, { weight }) => all + weight, 0);
      if (round > 0) {
        expect(sum("to", round - 1)).toBeCloseTo(weights[round] ?? 0, 6);
      }
      if (round < rounds.length - 1) {
        expect(sum("from", round)).toBeCloseTo(weights[round] ?? 0, 6);
      }
    }
  }
});

it.each([
  ["nobody voted", [], {}, "NO_SUPPORT"],
  ["too few took part", [1], { quorum: { base: "CAST", comparison: "GE", amount: "9" } }, "QUORUM"],
  ["it is a tie", [1, 2], { ties: "STATUS_QUO" }, "TIE"],
  ["it only asked", [1], { survey: true }, "SURVEY"],
  ["too few are in favour", [1, 2, 2], {}, "APPROVAL"],
] as const)("knows what decided when %s", (_, choices, rules, expected) => {
  const groups = choices.map((choice) => ({ choice, weight: 1n, ballots: 1n }));
  const vote = {
    system: "basic",
    choices: ["For", "Against", "Abstain"],
    rules: withDefaultRules("basic", rules),
    groups,
  } as const;

  expect(decidedBy(countVote({ ...vote, eligible: { weight: "10", voters: "10" } }))).toBe(expected);
});

function counted(system, own, votes, eligible = {}) {
  const rules = withDefaultRules(system, own);
  const groups = votes.map(([choice, ballots]) => ({ choice, weight: 1n, ballots }));
  const result = countVote({
    system,
    choices: ["A", "B", "C"],
    rules,
    groups,
    eligible: { weight: "40", voters: "40", ...eligible },
  });
  return { result, model: modelOfResult(result, rules) };
}

const majority = (base) => ({ approval: { base, comparison: "GT", numerator: "1", denominator: "2" } });

it.each([
  ["FOR_AGAINST", ["100%", "0%", null]],
  ["CAST", ["80%", "0%", "20%"]],
  ["ELIGIBLE", ["50%", "0%", "12.5%"]],
])("gives percentages of the base %s", (base, shares) => {
  const { model } = counted("basic", majority(base), [
    [1, 20n],
    [3, 5n],
  ]);

  expect([1, 2, 3].map((choice) => formatOptionShare(model, choice))).toEqual(shares);
});

it("leaves blank ballots out of a candidate's percentage if the majority does", () => {
  const { model } = counted("approval", { ...majority("FOR_AGAINST"), method: { seats: "1", none: true } }, [
    [[1], 3n],
    [[2], 1n],
    [[], 6n],
  ]);

  expect(formatOptionShare(model, 1)).toBe("75%");
});

it.each([
  [{ method: { seats: "4" } }, {}, "Elected: A, B, and C. Seats filled: 3 of 4. There were too few candidates."],
  [{ method: { seats: "3" } }, { withdrawn: [1] }, "Elected: B and C. Seats filled: 2 of 3. Withdrawn: A."],
  [
    { method: { seats: "1" }, ...majority("CAST") },
    {},
    "No one is elected. Seats filled: 0 of 1. Without the required majority: A, B, and C.",
  ],
  [
    { method: { seats: "1", secondRound: true }, ...majority("CAST") },
    {},
    "A second round decides. Seats filled: 0 of 1. No majority. In the second round: A and B.",
  ],
])("says why a seat stays empty under %j", (rules, eligible, sentence) => {
  const { result, model } = counted(
    "approval",
    rules,
    [
      [[1], 4n],
      [[2], 3n],
      [[3], 2n],
    ],
    eligible,
  );
  const { headline, why } = summarizeResult(result, decidedBy(result), model);

  expect(`${headline}. ${why}`).toBe(sentence);
});
