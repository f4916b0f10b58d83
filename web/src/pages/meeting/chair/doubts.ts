// Decides what the chair is asked before a vote opens or closes. The ordinary way has no doubts, and asks nothing.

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

/** After a second round that counts for nothing, "again" opens that round, and repeats no result. */
export const isSecondRoundAnew = (last: FloorVote | null) => last?.kind === "SECOND_ROUND" && countsForNothing(last);

/** Whether the chair is only trying the buttons, for all that the page can tell. */
export const suggestsRehearsal = (doubts: readonly OpeningDoubt[], { origin }: Pick<Meeting, "origin">) =>
  origin?.kind !== "REHEARSAL" && doubts.some((one) => one === "early" || one === "nobody" || one === "no-quorum");

export type ClosingDoubt = "no-ballots" | "missing" | "turnout" | "few-online";

/** Those who have not voted are no doubt if the tellers come next. Silence is how an optimistic vote passes. */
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
 * The way to a secret vote by heads, if unequal weights can give its ballots away: a correction of the notice while
 * the meeting has not voted, and afterwards a new item.
 */
export function secrecyRemedy(
  rules: Rules,
  { hasUnequalWeights }: Pick<VoteOutlook, "hasUnequalWeights">,
  { votes }: Pick<Floor, "votes">,
): "correct" | "add" | null {
  return !rules.secret || !hasUnequalWeights ? null : votes.every(countsForNothing) ? "correct" : "add";
}
