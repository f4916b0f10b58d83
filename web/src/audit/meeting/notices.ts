// Checks the corrections of a meeting's notice (its invitation). Each is a whole notice that replaces the one before.
import { canonicalJson } from "../../crypto/canonical-json";
import type { Findings } from "../verify/findings";
import { microsOf } from "../verify/records";
import type { RecordFields } from "./logged";

export interface Correction {
  /** When the replaced notice was sent. `at` is when the correction was. */
  first: string;
  at: string;
  reason: string | null;
  keepsAgenda: boolean;
}

export const isCorrection = (record: RecordFields) => "correctedBy" in record;

export function checkCorrection(before: RecordFields, correction: RecordFields, findings: Findings): Correction {
  const agree = (...names: string[]) =>
    names.every((name) => canonicalJson(before[name] ?? null) === canonicalJson(correction[name] ?? null));
  const [first, at] = [String(before.at), String(correction.at)];
  const keepsAgenda = agree("items", "paper", "proxyLimit");
  const isPostal = before.form === "POSTAL";
  findings.require(
    agree("spaceId") &&
      isPostal === (correction.form === "POSTAL") &&
      microsOf(at) >= microsOf(first) &&
      (!isPostal || (keepsAgenda && agree("startsAt", "endsAt"))),
    "notice",
  );
  return { first, at, reason: correction.reason === null ? null : String(correction.reason), keepsAgenda };
}
