// The order of business: what can be put to the vote, and what comes next.

import type { Subject } from "../core/subjects";
import type { Amendment, Floor, FloorVote, Item, Meeting, VoteState } from "../core/types";

export type VoteKind = FloorVote["kind"];

export const isUndecided = ({ state }: Amendment) => ["PROPOSED", "ADMITTED", "VOTING", "OUTDATED"].includes(state);

export const isRunning = ({ phase }: VoteState | FloorVote) => phase === "ACTIVE" || phase === "PENDING";

export function lastVoteOn(subjectId: string, { votes }: Floor): VoteState | undefined {
  return votes.filter(({ itemId, amendmentId }) => (amendmentId ?? itemId) === subjectId).at(-1);
}

/** The votes that can be opened on a subject now, the likely one first. The floor may be newer than the subject. */
export function votesToOpen({ id, item, amendment, voting, votes }: Subject, floor: Floor): VoteKind[] {
  const last = lastVoteOn(id, floor);
  const isCounted = ({ phase }: VoteState) => phase === "CLOSED" || phase === "CANCELED";
  if (voting === null || floor.votes.some((one) => isRunning(one) || (one.itemId === item.id && !isCounted(one)))) {
    return [];
  }
  const isReady = amendment
    ? ["ADMITTED", "REJECTED"].includes(amendment.state) &&
      amendment.baseHash === item.text.hash &&
      !lastVoteOn(item.id, floor)
    : !item.amendments.some(isUndecided);
  if (!isReady) {
    return [];
  }
  if (last === undefined) {
    return ["FIRST"];
  }
  return votes.find(({ proposalId }) => proposalId === last.proposalId)?.secondRound
    ? ["SECOND_ROUND", "AGAIN"]
    : ["AGAIN"];
}

/** The item that follows: after an amendment, its own item. */
export function nextItem({ items }: Meeting, current: Subject | null): Item | undefined {
  return current?.amendment ? current.item : items[current?.position ?? 0];
}

/** An exclusion is from a whole item, so it carries over from its latest vote, also from an amendment's. */
export function lastExcluded({ votes, amendments }: Item): string[] {
  const all = [...votes, ...amendments.flatMap((one) => one.votes)];
  return all.sort((a, b) => Date.parse(b.openedAt) - Date.parse(a.openedAt))[0]?.excluded ?? [];
}
