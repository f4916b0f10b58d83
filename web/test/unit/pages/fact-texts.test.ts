// The majority and the quorum of a vote, as its page states them.
import { beforeAll, expect, it } from "vitest";
import { loadMessages } from "../../../src/i18n/messages";
import { majorityText, quorumText } from "../../../src/pages/proposal/facts/fact-texts";

beforeAll(() => loadMessages(["proposal", "rules"], "en"));

const plain = (text) => text.replace(/[\u2068\u2069]/g, "");
const part = (base, numerator, denominator, comparison = "GE") => ({ base, numerator, denominator, comparison });
const KELP = { weightDecimals: 2, weightUnit: "KELP" };
const TOTALS = { voters: 11, proxies: 1, totalWeight: "101" };

it.each([
  ["None", undefined, {}],
  ["None", part("CAST", "0", "1"), {}],
  ["at least 4% of all votes", part("CAST", "4", "100"), {}],
  ["62,751 KELP, reached", part("CAST", "4", "100"), KELP, { measured: "9000000", right: "627510000", reached: true }],
  ["26 votes in favour, not reached", part("FOR", "1", "4"), {}, { measured: "7/3", right: "303", reached: false }],
  ["26 votes", part("CAST", "1", "4"), {}, undefined, TOTALS],
  ["more than 5 members", part("TURNOUT", "1", "2", "GT"), KELP, undefined, TOTALS],
  ["5 members", part("TURNOUT", "1", "2"), {}, undefined, TOTALS],
  ["1 vote against", { base: "AGAINST", amount: "1", comparison: "GE" }, {}],
])("states the quorum as %s", (expected, quorum, scale, counted, totals) => {
  expect(plain(quorumText({ quorum }, scale, counted, totals))).toBe(expected);
});

it.each([
  ["More for than against", "basic", { approval: part("FOR_AGAINST", "1", "2", "GT") }],
  ["at least 2/3, without abstentions", "basic", { approval: part("FOR_AGAINST", "2", "3") }],
  ["more than 50% of all votes", "basic", { approval: part("ELIGIBLE", "1", "2", "GT") }],
  ["Most votes", "single-choice", {}],
  ["Ranked choice", "ranked-choice", {}],
  ["None: a survey", "basic", { survey: true }],
])("states the majority as %s", (expected, system, rules) => {
  expect(plain(majorityText(rules, system))).toBe(expected);
});
