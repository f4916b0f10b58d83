// Counts the elections that `ElectionCasesTest` of `tally` counts.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { countVote } from "../../../src/count/count";
import { decidedBy } from "../../../src/count/decided-by";
import { withDefaultRules } from "../../../src/count/defaults";
import { emptySeats } from "../../../src/count/empty-seats";

const FILE = new URL("../../../../tally/verifier/src/test/resources/elections.json", import.meta.url);

it.each(JSON.parse(readFileSync(FILE, "utf8")))("$name", ({ vote, result }) => {
  const { system } = vote.rules;
  const rules = withDefaultRules(system, vote.rules);
  const groups = vote.ballots.map(({ choice, count }) => ({ choice, weight: 1n, ballots: BigInt(count) }));

  const counted = countVote({ ...vote, system, rules, groups });

  const lists = [counted.winners, counted.election?.secondRound].filter(Boolean).map((list) => `[${list}]`);
  const empty = emptySeats(rules, counted).map(({ seats, reason }) => `${seats} ${reason}`);
  expect([counted.outcome, decidedBy(counted), ...lists, ...empty].join(" ")).toBe(result);
});
