// Builds the audit section of the minutes: a vote's margin, and how much of its weight rests on trust in the platform
// or the meeting's officers.
import "../chunks/statement";
import { statementOf } from "../../audit/statement/statement";
import { messages } from "../../i18n/messages";
import { remarksOf, trustRows, waiverRows } from "../proposal/audit/statement-rows";
import { type Block, keepTogether, paragraphs, splitLongCells } from "./blocks";
import type { DecidedVote } from "./minutes-document";

const text = messages<typeof import("../../i18n/verdict.en.json")>("verdict");

export function trustSection({ proposal, result: { result }, statement, names }: DecidedVote): Block[] {
  const { title, rules, meeting } = proposal;
  const verdict = meeting ? statement : statementOf({ title, rules: rules ?? {}, result }, proposal);
  return keepTogether([
    { type: "HEADING", text: text("heading") },
    ...(verdict
      ? [
          {
            type: "FACTS" as const,
            rows: splitLongCells(
              [...trustRows(verdict), ...waiverRows(verdict, names)].map(({ label, value }) => [label, value]),
            ),
          },
          ...paragraphs(remarksOf(verdict).join(" ")),
        ]
      : paragraphs(text(verdict === null ? "failed" : "in-meeting"))),
  ]);
}
