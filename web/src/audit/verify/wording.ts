// Checks that the options' labels and the electorate record's fields match the kind of vote.
import { hasStandardSideLabels } from "../../ballots/sides";
import type { Findings } from "./findings";
import type { Records, ShownVote } from "./records";

export function checkWording({ rules, choices }: ShownVote, records: Records, findings: Findings): void {
  const isMotion = rules.system === "basic" || rules.system === "optimistic";
  const hasAllSides = rules.veto ? choices.length === 4 : choices.length === 2 || choices.length === 3;
  findings.require(hasStandardSideLabels({ rules, choices }) && (hasAllSides || !isMotion), "wording");
  const isOfMeeting = "meetingId" in records.first("PUBLISHED");
  for (const { fields } of records.of("ELECTORATE")) {
    findings.require(
      "blockNumber" in fields === !!rules.token &&
        "excluded" in fields === isOfMeeting &&
        (isOfMeeting || !("registerHash" in fields || "excludedWeight" in fields)),
      "electorate",
    );
  }
}
