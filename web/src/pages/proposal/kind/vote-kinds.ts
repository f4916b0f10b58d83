// Chooses the kind of a vote. Of the page's common files, only this one imports meeting/ or token/.
import type { Schemas } from "../../../api/types";
import { meetingVote } from "../meeting/meeting-vote";
import { tokenSpaceParts, tokenVote } from "../token/token-vote";
import { ordinaryVote, type VoteKind } from "./vote-kind";

export function voteKindOf(proposal: Schemas["Proposal"]): VoteKind {
  const { meeting, rules } = proposal;
  if (meeting) {
    return meetingVote(proposal, meeting);
  }
  return rules?.token ? tokenVote(proposal, rules.token) : ordinaryVote(proposal);
}

/** The extra parts of the page in a token space; else null. Chosen by space, because a draft has no final rules. */
export function spacePartsOf(space: Schemas["Space"] | undefined) {
  return space?.token ? tokenSpaceParts(space) : null;
}
