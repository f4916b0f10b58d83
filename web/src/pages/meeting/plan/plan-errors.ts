// Validates a meeting's officers, and turns the server's errors about a meeting into messages with advice.

import type { FieldProblem } from "../../../api/problem";
import type { DisplayError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { errorIf } from "../../write/validation";
import { itemFormField } from "../agenda/item-values";
import type { Meeting } from "../core/types";
import { describeFieldErrors, indexIn } from "../register/officer-input";
import type { Officers } from "./plan-facts";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");

export function validateOfficers({ chairId, secretaryId }: Officers): (FieldProblem | null)[] {
  return [
    errorIf(!chairId, "officers.chairId", text("flaw.officer")),
    errorIf(!secretaryId, "officers.secretaryId", text("flaw.officer")),
  ];
}

/** Maps a field of the request to the form field that shows its error. */
export function planFormField(field: string): string {
  return itemFormField(field.replace(/^meeting\./, ""))
    .replace(/\]\.title$/, "].kind")
    .replace(/^quorum\..*/, "quorum")
    .replace(/^(?:officers\.)?(chairId|secretaryId|tellerIds).*/, "officers.$1");
}

/** The `errorText` for all writes to a meeting. Prefixes field errors with their item or office. */
export function explainRefusal(meeting?: Meeting): (problem: DisplayError) => string | null {
  const subject = (field: string) =>
    meeting?.items[indexIn("items", field)]?.text.title ??
    text.find(planFormField(field).replace("officers.", "")) ??
    undefined;
  return (problem) => {
    const cause = describeFieldErrors(problem, subject);
    return (
      text.find(`refusal.${problem.code}`) ??
      (cause && `${cause} ${text(meeting?.state === "DRAFT" ? "refusal.in-draft" : "refusal.in-notice")}`)
    );
  };
}
