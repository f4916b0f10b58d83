// The options that tell the server how to parse an imported list: the user's answers to the server's questions, and
// corrected cells.
import type { Schemas } from "../../../api/types";

export type ImportQuestion = Schemas["ListQuestion"];

export interface ParseOptions {
  guess?: boolean;
  sheet?: string;
  encoding?: string;
  /** Answers such as "3:WEIGHT", which give a column a meaning. */
  column?: string[];
  /** Answers of the form "<id>:USE" or "<id>:SKIP", for groups of doubtful rows. */
  group?: string[];
  decimalMark?: Schemas["DecimalMark"];
  repeated?: Schemas["ListRepeats"];
  rounded?: boolean;
  confirmRoles?: boolean;
  corrections?: Schemas["ListCell"][];
}

export const INITIAL_PARSE_OPTIONS: ParseOptions = { guess: true };

/**
 * Applies an answer. A new sheet resets all answers, a new weight column resets those about numbers, and any other
 * change resets the confirmation of roles.
 */
export function applyAnswer(before: ParseOptions, change: ParseOptions): ParseOptions {
  if (change.sheet !== undefined) {
    return { ...INITIAL_PARSE_OPTIONS, ...change };
  }
  const { decimalMark: _, rounded: __, ...withoutNumbers } = before;
  return {
    ...(change.column?.some((choice) => choice.endsWith(":WEIGHT")) ? withoutNumbers : before),
    confirmRoles: false,
    ...change,
    column: [...(before.column ?? []), ...(change.column ?? [])],
    group: [...(before.group ?? []), ...(change.group ?? [])],
  };
}

/** Identifies a question: by its column meaning, by the id of its group of rows, or else by its parameter. */
export function subjectOf({ parameter, answers }: ImportQuestion): string {
  const [group = "", meaning = ""] = answers[0]?.value.split(":") ?? [];
  return parameter === "column" ? meaning : parameter === "group" ? group : parameter;
}

export function toParseOptions({ parameter }: ImportQuestion, value: string): ParseOptions {
  if (parameter === "rounded") {
    return { rounded: value === "true" };
  }
  return { [parameter]: parameter === "column" || parameter === "group" ? [value] : value };
}

/** The user's own answer, if there is one. */
export function answerTo({ parameter, answers }: ImportQuestion, parseOptions: ParseOptions): string | undefined {
  const given = [parseOptions[parameter as keyof ParseOptions] ?? []].flat().map(String);
  return given.reverse().find((value) => answers.some((one) => one.value === value));
}

/** Merges the open questions with the answered ones, which the server omits. Each keeps its position. */
export function withAnsweredQuestions(
  before: ImportQuestion[],
  open: ImportQuestion[],
  parseOptions: ParseOptions,
): ImportQuestion[] {
  const staying = before.filter(
    (one) => answerTo(one, parseOptions) !== undefined || open.some((other) => subjectOf(other) === subjectOf(one)),
  );
  return [...new Map([...staying, ...open].map((one) => [subjectOf(one), one])).values()];
}
