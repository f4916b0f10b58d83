// Decides which votes the chair can open on an agenda item, and which item comes next.

import { decidingVoteOn, isVoidVote, type Subject } from "../core/subject/subjects";
import type { Amendment, Floor, FloorVote, Item, Meeting, VoteState } from "../core/types";

export type VoteKind = FloorVote["kind"];

export const isUndecided = ({ state }: Amendment) => ["PROPOSED", "ADMITTED", "VOTING", "OUTDATED"].includes(state);

export const isRunning = ({ phase }: VoteState | FloorVote) => phase === "ACTIVE" || phase === "PENDING";

/** Whether a vote has no result yet and can be canceled. `mayWait`: its tally can stall, as a secret vote's can. */
export const isCancelable = (phase: string, mayWait: boolean) =>
  ["ACTIVE", "PAPER", "HELD"].includes(phase) || (phase === "TALLYING" && mayWait);

/** Whether a subject has been voted on, which fixes its text. Canceled and empty votes do not count. */
export function isVotedOn(subjectId: string, floor: Floor): boolean {
  const vote = decidingVoteOn(subjectId, floor);
  return vote !== undefined && !isVoidVote(vote);
}

export function lastVoteOn(subjectId: string, { votes }: Floor): VoteState | undefined {
  return votes.filter(({ itemId, amendmentId }) => (amendmentId ?? itemId) === subjectId).at(-1);
}

/** The kinds of vote that can be opened now, the likeliest first. `floor` (live state) may be newer than the rest. */
export function votesToOpen({ id, item, amendment, voting, votes }: Subject, floor: Floor): VoteKind[] {
  const last = lastVoteOn(id, floor);
  const isCounted = ({ phase }: VoteState) => phase === "CLOSED" || phase === "CANCELED";
  if (voting === null || floor.votes.some((one) => isRunning(one) || (one.itemId === item.id && !isCounted(one)))) {
    return [];
  }
  const isReady = amendment
    ? ["ADMITTED", "REJECTED"].includes(amendment.state) &&
      amendment.baseHash === item.text.hash &&
      !isVotedOn(item.id, floor)
    : !item.amendments.some(isUndecided);
  if (!isReady) {
    return [];
  }
  if (last === undefined || !isVotedOn(id, floor)) {
    return ["FIRST"];
  }
  // Use the last closed vote: after a canceled repeat, its second round is still due.
  const counted = floor.votes.filter((one) => one.itemId === item.id && one.phase === "CLOSED").at(-1);
  return votes.find(({ proposalId }) => proposalId === counted?.proposalId)?.secondRound
    ? ["SECOND_ROUND", "AGAIN"]
    : ["AGAIN"];
}

/** The next item to call. After an amendment, that is the item which it amends. */
export function nextItem({ items }: Meeting, current: Subject | null): Item | undefined {
  return current?.amendment ? current.item : items[current?.position ?? 0];
}

/**
 * The default exclusions for an item's next vote: those of the latest vote on it or its amendments, or else those in
 * the meeting's notice. Canceling a vote does not lift an exclusion.
 */
export function defaultExclusions({ votes, amendments, excluded }: Item): string[] {
  const all = [...votes, ...amendments.flatMap((one) => one.votes)].filter(
    (vote) => !isVoidVote(vote) || vote.excluded.length > 0,
  );
  return all.sort((a, b) => Date.parse(b.openedAt) - Date.parse(a.openedAt))[0]?.excluded ?? excluded;
}
