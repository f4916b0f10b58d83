// Reads the times that officers type, and handles the refusal of their entries.

import { fieldProblem } from "../../../api/problem";
import { type DisplayError, describeFieldError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { fromZonedInput, toInstant } from "../../write/time/time-zone";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** Parses a `datetime-local` input into an instant. Throws a field error if it is missing. */
export function requireTime(field: string, typed: string, zone: string): string {
  if (!/^[1-9]\d{3}-/.test(typed)) {
    throw fieldProblem(field, text("time.missing"));
  }
  return toInstant(fromZonedInput(typed, zone));
}

/** The first three field errors as one message, or null. `subject` names the person or option of a field. */
export function describeFieldErrors(
  { fields = [] }: DisplayError,
  subject?: (field: string) => string | undefined,
): string | null {
  const causes = fields
    .slice(0, 3)
    .map((one) => [subject?.(one.field), describeFieldError(one)].filter(Boolean).join(": "));
  return causes.join(" ") || null;
}

/** The index in a field such as `rows[3].choice`; -1 for a field of another list. */
export function indexIn(list: string, field: string): number {
  return field.startsWith(`${list}[`) ? Number.parseInt(field.slice(list.length + 1), 10) : -1;
}

/** Returns a catch handler that reloads the data and rethrows, so that the page shows the cause of a refusal. */
export function reloadAndRethrow({ reload }: { reload(): void }): (problem: unknown) => never {
  return (problem) => {
    reload();
    throw problem;
  };
}
