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

/** The rule of a vote by the holders of a token. */
export const TOKEN_RULE = {
  chainId: "31337",
  contract: "0x5fbdb2315678afecb367f032d93f642f64180aa3",
  decimals: "18",
  weightDecimals: "0",
  minimum: "10",
  excluded: [`0x${"e".repeat(40)}`],
  delegation: "TOKEN",
  leadSeconds: "1800",
};
