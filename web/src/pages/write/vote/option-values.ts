// The options of a draft as the form holds them, and their validation.

import type { FieldProblem } from "../../../api/problem";
import type { CandidateProfile } from "../../../ballots/candidates";
import { messages } from "../../../i18n/messages";
import type { System } from "../draft-rules";
import { errorIf, TEXT_LIMITS, validateLength } from "../validation";
import { parseAmount } from "./parse-amount";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

/** A voting system, or "election", which is approval voting with a number of seats. */
export type SystemOrElection = System | "election";

export const ELECTION_SWITCHES = ["majority", "second-round", "runoff", "none", "shuffled"] as const;
const MAX_SEATS = 500;

export interface OptionValues {
  choices: readonly string[];
  profiles: readonly (CandidateProfile | undefined)[];
  /** The cost of each option, in a budget vote. */
  costs: readonly string[];
  budget: string;
  seats: string;
  /** How many candidates a ballot can name; empty for as many as there are seats. */
  most: string;
  /** The `ELECTION_SWITCHES` that are on. */
  switches: readonly string[];
}

function filledIndexes({ choices, costs, profiles }: OptionValues): number[] {
  return [...choices.keys()].filter(
    (i) => choices[i]?.trim() || costs[i] || profiles[i]?.photo || profiles[i]?.statement,
  );
}

/** The options without the rows that were left empty. */
export function filledRows(values: OptionValues) {
  const rows = filledIndexes(values);
  return {
    choices: rows.map((i) => values.choices[i]?.trim() ?? ""),
    costs: rows.map((i) => values.costs[i] ?? ""),
    profiles: rows.map((i) => values.profiles[i]),
  };
}

/** Fills the empty rows from `at` with pasted lines, and adds rows for the rest. Null if there are not several lines. */
export function withPastedOptions<T extends OptionValues>(values: T, at: number, pasted: string): T | null {
  const names = pasted.split(/[\r\n]/).flatMap((line) => line.replace(/^\s*(?:[-–•*]|\d+[.)])\s+/, "").trim() || []);
  if (names.length < 2) {
    return null;
  }
  const choices = values.choices.map((choice, i) => (i >= at && choice.trim() === "" ? (names.shift() ?? "") : choice));
  return { ...values, choices: [...choices, ...names] };
}

export function validateOptions(system: SystemOrElection, values: OptionValues): (FieldProblem | null)[] {
  const { choices, costs, budget, seats, most } = values;
  const filled = filledIndexes(values);
  const minOptions = system === "election" ? 1 : 2;
  const rows = [...new Set([...filled, 0, 1])].slice(0, Math.max(minOptions, filled.length));
  const names = choices.map((choice) => choice.trim().toLowerCase());
  const upTo = (field: string, typed: string, max: number) =>
    errorIf(!/^[1-9]\d*$/.test(typed) || Number(typed) > max, field, text("flaw.number", { most: max }));
  const amount = (field: string, typed = "") =>
    errorIf(system === "budget" && parseAmount(typed) === null, field, text("flaw.amount"));
  return [
    system === "stv" ? upTo("seats", seats, rows.length - 1) : null,
    system === "election" ? upTo("seats", seats, MAX_SEATS) : null,
    system === "election" && most !== "" ? upTo("most", most, rows.length) : null,
    amount("budget", budget),
    ...rows.flatMap((i) => [
      validateLength(`choices[${i}]`, choices[i] ?? "", TEXT_LIMITS.choice) ??
        errorIf(names.indexOf(names[i] ?? "") < i, `choices[${i}]`, text("rule.distinct")),
      amount(`costs[${i}]`, costs[i]),
    ]),
  ];
}
