// Looks up subjects (items and amendments), their texts and votes by the ids in the meeting's live state (floor).

import type { Schemas } from "../../../../api/types";
import { formatNumber } from "../../../../i18n/numbers";
import type { BallotProposal } from "../../../proposal/vote/ballot-spec";
import type { Amendment, Floor, FloorVote, Item, Meeting, VoteState } from "../types";

/** An item, or one of its amendments. */
export interface Subject extends Pick<Item, "id" | "text" | "voting" | "votes"> {
  item: Item;
  /** The item's number as the agenda shows it. */
  number: string;
  /** The item's position on the agenda, from 1. */
  position: number;
  amendment: Amendment | null;
}

/** The number that the notice gives an item, such as "2a", or else its position. */
export function itemNumberOf({ items }: Pick<Meeting, "items">, item: Pick<Item, "id" | "number">): string {
  return item.number ?? formatNumber(items.findIndex(({ id }) => id === item.id) + 1);
}

/** The fields that say how a vote ended. Votes from the agenda and from the live state both have them. */
interface VoteEnding {
  outcome: string | null;
  phase?: VoteState["phase"];
  noBallots?: boolean;
}

/** Whether a vote was canceled or ended without a ballot. Such a vote leaves its item undecided. */
export function isVoidVote({ outcome, phase, noBallots = false }: VoteEnding): boolean {
  return noBallots || outcome === "CANCELED" || phase === "CANCELED";
}

/** The vote that decides a subject: the last one that is not void, or else the last one. */
export function decidingVoteOn(subjectId: string, { votes }: Pick<Floor, "votes">): VoteState | undefined {
  const own = votes.filter(({ itemId, amendmentId }) => (amendmentId ?? itemId) === subjectId);
  return own.findLast((vote) => !isVoidVote(vote)) ?? own.at(-1);
}

/** The latest vote that repeats and so replaces this one. A second round does not replace a first round. */
export function repeatOf(id: string, { votes }: Pick<Item, "votes">): Schemas["MeetingVote"] | undefined {
  const at = votes.findIndex(({ proposalId }) => proposalId === id);
  const isRound = votes[at]?.kind === "SECOND_ROUND";
  const later = at < 0 ? [] : votes.slice(at + 1);
  return later.findLast((vote) => !isVoidVote(vote) && (isRound || vote.kind !== "SECOND_ROUND"));
}

/** The winners of an item's last election, with those of its second round. */
export function winnersOf({ votes }: Pick<Item, "votes">): string[] {
  const decided = votes.filter((vote) => vote.outcome !== null && !isVoidVote(vote));
  const first = decided.findLast(({ kind }) => kind !== "SECOND_ROUND");
  return [...new Set([first, decided.at(-1)].flatMap((vote) => vote?.winners ?? []))];
}

export function subjectOf(meeting: Meeting, id: string | null | undefined): Subject | null {
  for (const [i, item] of meeting.items.entries()) {
    const amendment = item.amendments.find((one) => one.id === id) ?? null;
    if (item.id === id || amendment) {
      const { id: found, text, voting, votes } = amendment ?? item;
      return { id: found, text, voting, votes, item, number: itemNumberOf(meeting, item), position: i + 1, amendment };
    }
  }
  return null;
}

/** The text that an amendment was written against. */
export function baseTextOf(item: Item, { baseHash }: Amendment): Schemas["MeetingText"] {
  return [item.original, ...item.amendments.map(({ text }) => text)].find((one) => one?.hash === baseHash) ?? item.text;
}

/** False for headings, and for motions that take a yes or no. */
export function hasOwnOptions({ voting }: Item): boolean {
  return voting !== null && voting.system !== "basic" && voting.system !== "optimistic";
}

const SIDES = ["For", "Against", "Abstain"];

/** The text and rules of a subject's last vote. Null if this copy of the meeting is outdated. */
function motionOf({ text, voting, votes }: Subject, vote: VoteState | FloorVote): Schemas["MeetingMotion"] | null {
  const isSecondRound = "kind" in vote && vote.kind === "SECOND_ROUND";
  const motion = isSecondRound
    ? votes.findLast(({ kind }) => kind !== "SECOND_ROUND")?.secondRound
    : voting && { text, voting };
  return !motion || ("textHash" in vote && vote.textHash !== motion.text.hash) ? null : motion;
}

/** `voted` counts the members who voted in person or by proxy. It is known only for the current vote. */
export type HallProposal = BallotProposal & { voted?: number };

/** Builds a ballot's proposal from the agenda, without a request. Null if the loaded agenda is outdated. */
export function proposalOf(meeting: Meeting, vote: VoteState | FloorVote): HallProposal | null {
  const subject = subjectOf(meeting, vote.amendmentId ?? vote.itemId);
  const motion = subject && motionOf(subject, vote);
  return (
    motion && {
      id: vote.proposalId,
      number: subject.position,
      title: motion.text.title,
      body: motion.text.body,
      choices: subject.amendment ? SIDES : motion.text.choices,
      system: motion.voting.system,
      rules: motion.voting.rules,
      endsAt: "endsAt" in vote ? vote.endsAt : meeting.details.endsAt,
      withdrawn: "withdrawn" in vote ? vote.withdrawn : withdrawnAmong(motion.text.choices, subject.item),
      weightDecimals: meeting.weightDecimals,
      weightUnit: motion.voting.rules?.oneMemberOneVote ? null : meeting.weightUnit,
      ...("voted" in vote && { voted: vote.voted }),
    }
  );
}

/** The numbers of the candidates who have withdrawn from an item. */
export function withdrawnAmong(choices: readonly string[], { withdrawn = [] }: Item): number[] {
  return choices.flatMap((name, i) => (withdrawn.includes(name) ? i + 1 : []));
}

/** Whether the loaded meeting lacks texts that the live state refers to, and must be reloaded. */
export function lacksTexts(meeting: Meeting, { textVersion, vote }: Floor): boolean {
  return textVersion > meeting.textVersion || (vote !== null && proposalOf(meeting, vote) === null);
}
