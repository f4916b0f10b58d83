import { BALLOT_KINDS, type BallotSpec } from "../../../ballots/kinds";
import { choiceName } from "../../../i18n/choice-name";
import type { WeightScale } from "../../../i18n/weights";
import { proposalOf, subjectOf } from "../core/subject/subjects";
import type { VoteState } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";

/** The data of a vote that tellers need to enter its paper ballots. */
export interface PaperVote extends BallotSpec {
  id: string;
  label: string;
  scale: WeightScale;
}

/** Null while the loaded meeting lacks this vote. `amendment` builds an amendment's label from its item's number. */
export function paperVoteOf(
  { meeting, scale }: LiveMeeting,
  vote: VoteState,
  amendment: (number: string) => string,
): PaperVote | null {
  const subject = subjectOf(meeting, vote.amendmentId ?? vote.itemId);
  const opened = subject?.votes.find(({ proposalId }) => proposalId === vote.proposalId);
  // Take the kind from the agenda: the live state omits whether it is a second round, with fewer candidates.
  const proposal = opened ? proposalOf(meeting, { ...vote, kind: opened.kind, textHash: opened.textHash }) : null;
  if (subject === null || proposal === null) {
    return null;
  }
  const { id, title, system, rules, choices } = proposal;
  return {
    id,
    label: vote.amendmentId ? amendment(subject.number) : `${subject.number}. ${title}`,
    system: system as BallotSpec["system"],
    rules: rules ?? {},
    choices: choices.map(choiceName),
    scale: rules?.oneMemberOneVote ? { weightDecimals: scale.weightDecimals } : scale,
  };
}

/** Whether a ballot only ticks options, without points or an order. */
export const hasTicks = ({ system }: BallotSpec) => ["one", "several", "budget"].includes(BALLOT_KINDS[system]);
