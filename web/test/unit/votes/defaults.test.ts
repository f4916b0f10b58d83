// Compares the app's default rules and presets with those of `tally`. Its `DefaultRulesTest` keeps the file current.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { withDefaultRules } from "../../../src/count/defaults";
import { loadMessages } from "../../../src/i18n/messages";
import { ruleChoiceOf } from "../../../src/pages/space-settings/rules/form-values";
import { rulesForSystem } from "../../../src/pages/write/draft-rules";
import { DEFAULTS } from "../../../src/pages/write/vote/rule-fields";
import { PRESETS } from "../../../src/rules/presets";
import { votingSentences } from "../../../src/rules/voting-sentences";
import { SYSTEMS } from "../../vote-fixtures.mjs";

const FILE = new URL("../../../../tally/counting/src/test/resources/default-rules.json", import.meta.url);
const { systems, basicPresets } = JSON.parse(readFileSync(FILE, "utf8"));

it("has the defaults of each voting system", () => {
  expect(Object.fromEntries(SYSTEMS.map((system) => [system, withDefaultRules(system)]))).toEqual(systems);
});

it("has each preset of the system basic", () => {
  const presets = Object.entries(PRESETS).map(([name, rules]) => [name, withDefaultRules("basic", rules)]);

  expect(Object.fromEntries(presets)).toEqual(basicPresets);
});

it.each(SYSTEMS)("describes a vote of the system %s without rules by its defaults", async (system) => {
  await loadMessages(["rules"], "en");
  // The sentences leave out the objection threshold of an optimistic vote unless the rules name it.
  const named = system === "optimistic" ? { quorum: systems.optimistic.quorum } : {};

  expect(votingSentences(named, system)).toEqual(votingSentences(systems[system], system));
});

it("starts its forms with the defaults", () => {
  const { changeOfVote, visibility, quorum } = systems.basic;

  for (const name of ["changeOfVote", "visibility", "ties"]) {
    expect(ruleChoiceOf({}, name)).toBe(systems.basic[name]);
  }
  expect(DEFAULTS).toMatchObject({ changeOfVote, visibility });
  expect(rulesForSystem("optimistic", null, { defaultRules: { quorum } }).quorum).toEqual(systems.optimistic.quorum);
});
