// Translates API errors and field errors by their codes.
import { useEffect, useState } from "preact/hooks";
import { language } from "./language";
import { loadMessages, messages, type Translator } from "./messages";

const general: Translator<keyof typeof import("./common.en.json")> = messages("common");
const byCode = messages("problems");

/** An error as components see it, without importing the API's `Problem`. */
export interface DisplayError extends Error {
  code?: string;
  fields?: readonly { field: string; rule: string; message: string }[];
  retryAfter?: number | null;
  traceId?: string | null;
}

/** Loads the error messages. The first page does not need them, but they must be loaded before the connection fails. */
export function loadErrorMessages(): Promise<void> {
  return loadMessages(["problems"], language());
}

/** `describeError` for components that may render before the messages have loaded. It renders them again. */
export function useDescribeError(): typeof describeError {
  const [, redraw] = useState(false);
  useEffect(
    () =>
      void loadErrorMessages().then(
        () => redraw(true),
        () => {},
      ),
    [],
  );
  return describeError;
}

/** An error in the user's language, by its code. A message can name the minutes to wait. */
export function describeError(problem: DisplayError): string {
  return byCode.find(problem.code ?? "", { count: Math.ceil((problem.retryAfter || 1) / 60) }) ?? general("problem");
}

/** Maps server validation rules to the rule whose message they share. */
const SAME_RULE: Record<string, string> = {
  "email-form": "email",
  "not-blank": "required",
  "not-empty": "required",
  "not-null": "required",
};

/** Translates a field error. Falls back to the server's English message. */
export function describeFieldError({ rule, message }: { rule: string; message: string }): string {
  return byCode.find(`rule.${SAME_RULE[rule] ?? rule}`) ?? message;
}
