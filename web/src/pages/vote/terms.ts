import type { Schemas } from "../../api/types";
import type { Terms } from "../../ballots/kinds";
import type { System } from "../../count/ballots";
import { choiceName } from "../../words/choices";

/** Whether the tally and the ballots are hidden now. The API answers 423 for them. */
export function isSealed({ state, rules }: Schemas["Proposal"]): boolean {
  return state === "ACTIVE" && rules?.visibility === "HIDDEN_UNTIL_CLOSE";
}

/** What the ballots of a proposal are made of. */
export function termsOf({ system, rules, choices }: Schemas["Proposal"]): Terms {
  return { system: system as System, rules: rules ?? {}, choices: choices.map(choiceName) };
}
