// What tests of votes take from the contracts and from the test data of `tally`.
import { readFileSync } from "node:fs";
import { readContract } from "../tools/sources.mjs";

const rules = readContract("proposal-service").components.schemas.Rules.properties;

export const SYSTEMS = rules.system.enum;
export const PRESETS = rules.preset.enum;

export function vector(file) {
  return JSON.parse(
    readFileSync(new URL(`../../tally/verifier/src/test/resources/vectors/${file}.json`, import.meta.url), "utf8"),
  );
}

/** Fails if there are none: a loop over them would check nothing. */
export function casesOf(file, list = "cases") {
  const cases = vector(file)[list];
  if (!(cases?.length > 0)) {
    throw new Error(`${file}.json has no ${list}`);
  }
  return cases;
}
