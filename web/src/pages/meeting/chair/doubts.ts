// Decides which warnings ("doubts") the chair must confirm before a vote opens or closes. Usually none.

import type { Rules } from "../../../count/model";
import { countsForNothing } from "../core/subject/subjects";
import type { Floor, FloorVote, Meeting } from "../core/types";
import type { VoteKind } from "./order";
import type { VoteOutlook } from "./outlook";

export type OpeningDoubt = "early" | "nobody" | "no-quorum" | "waiting" | "again";

interface Opening {
  kind: VoteKind;
  startsAt: string;
  now: number;
  floor: Pick<Floor, "vote" | "waiting">;
  outlook: Pick<VoteOutlook, "voters" | "shortfall">;
}

export function openingDoubts({ kind, startsAt, now, floor: { vote, waiting }, outlook }: Opening): OpeningDoubt[] {
  const doubts: Record<OpeningDoubt, boolean> = {
    early: now < Date.parse(startsAt),
    nobody: outlook.voters === 0,
    "no-quorum": outlook.voters > 0 && outlook.shortfall !== null,
    waiting: waiting > 0,
    again: kind === "AGAIN" && !isSecondRoundAnew(vote),
  };
  return (Object.keys(doubts) as OpeningDoubt[]).filter((one) => doubts[one]);
}

/** Whether the last vote was a void second round. "Again" then reopens that round and replaces no result. */
export const isSecondRoundAnew = (last: FloorVote | null) => last?.kind === "SECOND_ROUND" && countsForNothing(last);

/** Whether the warnings suggest that the chair is only trying out the buttons. */
export const suggestsRehearsal = (doubts: readonly OpeningDoubt[], { origin }: Pick<Meeting, "origin">) =>
  origin?.kind !== "REHEARSAL" && doubts.some((one) => one === "early" || one === "nobody" || one === "no-quorum");

export type ClosingDoubt = "no-ballots" | "missing" | "turnout" | "few-online";

/**
 * The warnings before a close. Missing voters cause none if paper ballots are counted next, and an optimistic vote
 * needs no ballots.
 */
export function closingDoubts(
  { voted, of, tooFewOnline }: Pick<FloorVote, "voted" | "of" | "tooFewOnline">,
  { system, quorum }: Rules,
  paperFollows: boolean,
): ClosingDoubt[] {
  const isEmpty = voted === 0 && system !== "optimistic";
  const needsBallots =
    quorum &&
    !["PRESENT", "PRESENT_WEIGHT", "AGAINST"].includes(quorum.base ?? "") &&
    (quorum.amount ?? quorum.numerator) !== "0";
  const missing: ClosingDoubt[] = needsBallots ? ["missing", "turnout"] : ["missing"];
  const turnout: ClosingDoubt[] = paperFollows ? [] : isEmpty ? ["no-ballots"] : voted < of ? missing : [];
  return tooFewOnline ? [...turnout, "few-online"] : turnout;
}

/**
 * If unequal weights could reveal secret ballots, how to get one vote per member: "correct" the notice if the meeting
 * has not voted yet, otherwise "add" a new item. Null if there is no risk.
 */
export function secrecyRemedy(
  rules: Rules,
  { hasUnequalWeights }: Pick<VoteOutlook, "hasUnequalWeights">,
  { votes }: Pick<Floor, "votes">,
): "correct" | "add" | null {
  return !rules.secret || !hasUnequalWeights ? null : votes.every(countsForNothing) ? "correct" : "add";
}
