import type { Rules } from "../count/model";

const SIDES = ["For", "Against", "Abstain", "Veto"];

interface Vote {
  /** A draft's rules may not name the system. */
  system?: string;
  rules?: Rules | null;
  choices: readonly string[];
}

/** Whether a yes/no vote has the fixed labels in order: the count goes by position, but voters go by label. */
export function hasStandardSideLabels({ system, rules, choices }: Vote): boolean {
  const counted = rules?.system ?? system;
  return (counted !== "basic" && counted !== "optimistic") || choices.every((words, i) => words === SIDES[i]);
}
