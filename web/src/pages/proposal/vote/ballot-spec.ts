// Derives from a proposal what its ballots look like, and whether they are hidden.

import type { Schemas } from "../../../api/types";
import { splitProfiles } from "../../../ballots/candidates";
import type { BallotSpec } from "../../../ballots/kinds";
import type { VotingSystem } from "../../../count/model";
import { isElection } from "../../../count/model";
import { choiceName } from "../../../i18n/choice-name";
import type { WeightScale } from "../../../i18n/weights";

/** The part of a proposal that its ballot needs. A meeting's agenda has it before the vote is published. */
export type BallotProposal = WeightScale &
  Pick<
    Schemas["Proposal"],
    "id" | "number" | "title" | "body" | "choices" | "system" | "rules" | "endsAt" | "withdrawn"
  >;

/** The question and its options, which an item of a meeting has before its vote. */
export type Motion = Pick<BallotProposal, "body" | "choices" | "system" | "rules" | "withdrawn">;

/** Whether the tally and the ballots are hidden now. The API answers 423 for them. */
export function isSealed({ state, rules }: Schemas["Proposal"]): boolean {
  return (
    (state === "ACTIVE" && rules?.visibility === "HIDDEN_UNTIL_CLOSE") || (state === "CANCELED" && !!rules?.secret)
  );
}

export function ballotSpecOf({ system: drafted, rules, choices, body, withdrawn = [] }: Motion): BallotSpec {
  // Prefer the rules' voting system: only the rules are in the public log, and encryption and counting use them.
  const system = rules?.system ?? drafted;
  const profiles = isElection(system, rules ?? {}) ? splitProfiles(body, choices).profiles : [];
  return { system: system as VotingSystem, rules: rules ?? {}, choices: choices.map(choiceName), profiles, withdrawn };
}

/** Whether a ballot was cast on paper. Only paper ballots, which tellers enter, are stored after the vote's end. */
export function isOnPaper({ rules, endsAt }: BallotProposal, { castAt }: { castAt: string }): boolean {
  return !!rules?.paper && Date.parse(castAt) >= Date.parse(endsAt);
}
