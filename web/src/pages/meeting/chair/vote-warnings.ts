// Decides which warnings the chair must confirm before a vote opens or closes. Usually there are none.

import type { Rules } from "../../../count/model";
import { isVoidVote } from "../core/subject/subjects";
import type { Floor, FloorVote, Meeting } from "../core/types";
import type { VoteKind } from "./order";
import type { VoteForecast } from "./vote-forecast";

export type OpeningWarning = "early" | "nobody" | "no-quorum" | "waiting" | "again";

interface OpeningFacts {
  kind: VoteKind;
  startsAt: string;
  now: number;
  floor: Pick<Floor, "vote" | "waiting">;
  forecast: Pick<VoteForecast, "voters" | "shortfall">;
}

export function openingWarnings({
  kind,
  startsAt,
  now,
  floor: { vote, waiting },
  forecast,
}: OpeningFacts): OpeningWarning[] {
  const warnings: Record<OpeningWarning, boolean> = {
    early: now < Date.parse(startsAt),
    nobody: forecast.voters === 0,
    "no-quorum": forecast.voters > 0 && forecast.shortfall !== null,
    waiting: waiting > 0,
    again: kind === "AGAIN" && !isVoidSecondRound(vote),
  };
  return (Object.keys(warnings) as OpeningWarning[]).filter((one) => warnings[one]);
}

/** Whether the last vote was a void second round. "Again" then reopens that round and replaces no result. */
export const isVoidSecondRound = (last: FloorVote | null) => last?.kind === "SECOND_ROUND" && isVoidVote(last);

/** Whether the warnings suggest that the chair is only trying out the buttons. */
export const suggestsRehearsal = (warnings: readonly OpeningWarning[], { origin }: Pick<Meeting, "origin">) =>
  origin?.kind !== "REHEARSAL" && warnings.some((one) => one === "early" || one === "nobody" || one === "no-quorum");

export type ClosingWarning = "no-ballots" | "missing" | "turnout" | "few-online";

/**
 * The warnings before a close. Missing voters cause none if paper ballots are counted next, and an optimistic vote
 * needs no ballots.
 */
export function closingWarnings(
  { voted, of, tooFewOnline }: Pick<FloorVote, "voted" | "of" | "tooFewOnline">,
  { system, quorum }: Rules,
  paperFollows: boolean,
): ClosingWarning[] {
  const isEmpty = voted === 0 && system !== "optimistic";
  const needsBallots =
    quorum &&
    !["PRESENT", "PRESENT_WEIGHT", "AGAINST"].includes(quorum.base ?? "") &&
    (quorum.amount ?? quorum.numerator) !== "0";
  const missing: ClosingWarning[] = needsBallots ? ["missing", "turnout"] : ["missing"];
  const turnout: ClosingWarning[] = paperFollows ? [] : isEmpty ? ["no-ballots"] : voted < of ? missing : [];
  return tooFewOnline ? [...turnout, "few-online"] : turnout;
}

/**
 * If unequal weights could reveal secret ballots, how to get one vote per member: "correct" the notice if the meeting
 * has not voted yet, otherwise "add" a new item. Null if there is no risk.
 */
export function secrecyRemedy(
  rules: Rules,
  { hasUnequalWeights }: Pick<VoteForecast, "hasUnequalWeights">,
  { votes }: Pick<Floor, "votes">,
): "correct" | "add" | null {
  return !rules.secret || !hasUnequalWeights ? null : votes.every(isVoidVote) ? "correct" : "add";
}
