// Counts a vote exactly as the platform does. This is a second implementation: tests compare it with the contracts and
// the test data of the `tally` library, and auditors compare its output with the certified result.

import {
  type CastTotals,
  decideBasic,
  decideMultiWinner,
  decideOptimistic,
  decideSingleWinner,
  leadersOf,
  measuresOfLeader,
} from "./decide";
import { droppedOptions } from "./default-option";
import { type CountInput, isElection, type ResultDocument, weightOf } from "./model";
import { Ratio } from "./ratio";
import { decideSealed } from "./sealed";
import { allocateBudget } from "./systems/budget";
import { fillSeats } from "./systems/election";
import { countInstantRunoff } from "./systems/instant-runoff";
import { compareVictories, copelandScores, pairwiseMatrix, strengthOf, strongestPaths } from "./systems/pairwise";
import { approvalScores, bordaScores, pointScores, quadraticScores, weightedScores } from "./systems/scores";
import { StvCount } from "./systems/stv";
import type { Draw } from "./tie-breaker";
import { withUrnAdded } from "./urn";

/** The part of a certified result that follows from the ballots and the rules. */
export type CountResult = Omit<
  ResultDocument,
  "proposalId" | "spaceId" | "startsAt" | "endsAt" | "scheduledEndsAt" | "rulesHash" | "electorateRoot"
>;

const noDraw: Draw = () => {
  throw new Error("These rules draw lots: pass what draws them");
};

export function countVote(input: CountInput, draw: Draw = noDraw): CountResult {
  // Ballots with no weight left do not count.
  const groups = input.groups.filter(({ weight }) => weight > 0n);
  const vote = withUrnAdded({ ...input, groups });
  const cast: CastTotals = vote.sealed ??
    vote.sums?.cast ?? {
      weight: groups.reduce((all, group) => all + weightOf(group), 0n),
      ballots: groups.reduce((all, { ballots }) => all + ballots, 0n),
    };
  const { scores, ...rest } =
    vote.sealed && cast.ballots > 0n ? { ...decideSealed(vote, cast), scores: [] } : decide(vote, cast, draw);
  return {
    system: vote.system,
    eligible: eligibleOf(vote),
    cast: { weight: cast.weight.toString(), ballots: cast.ballots.toString() },
    scores: vote.choices.map((label, i) => scoreOf(i + 1, label, scores[i])),
    ...rest,
  };
}

/** The result includes the number of represented voters only if the quorum counts them. */
function eligibleOf({ rules, eligible }: CountInput): ResultDocument["eligible"] {
  const { weight, voters, represented = "0", proxyBallots = "0", withdrawn = [], present } = eligible;
  return {
    weight,
    voters,
    ...(rules.quorum?.base === "PRESENT_OR_REPRESENTED" && { represented }),
    ...(present && { present }),
    ...(proxyBallots !== "0" && { proxyBallots }),
    ...(withdrawn.length > 0 && { withdrawn: [...withdrawn].sort((one, other) => one - other) }),
  };
}

function scoreOf(choice: number, label: string, score: Ratio | undefined): ResultDocument["scores"][number] {
  const text = score?.toDecimal() ?? "0";
  return { choice, label, score: text, ...(score && !score.isWhole && { exact: score.toString() }) };
}

type Decided = Omit<CountResult, "system" | "eligible" | "cast" | "scores"> & { scores: Ratio[] };

function decide(vote: CountInput, cast: CastTotals, draw: Draw): Decided {
  const { groups, rules, choices } = vote;
  const options = choices.length;
  const summed = (add: typeof approvalScores) => vote.sums?.options.map((one) => Ratio.of(one)) ?? add(groups, options);
  const decideByTopScore = (scores: Ratio[], leaders = leadersOf(scores)) => ({
    ...decideSingleWinner(vote, scores, leaders, cast, draw),
    scores,
  });
  switch (vote.system) {
    case "basic": {
      const scores = summed(approvalScores);
      return { ...decideBasic(vote, scores, cast, draw), scores };
    }
    case "optimistic": {
      const scores = summed(approvalScores);
      return { ...decideOptimistic(vote, scores, cast), scores };
    }
    case "single-choice":
    case "approval": {
      const scores = summed(approvalScores);
      return isElection(vote.system, rules)
        ? { ...fillSeats(vote, scores, cast, draw), scores }
        : decideByTopScore(scores);
    }
    case "weighted":
      return decideByTopScore(weightedScores(groups, options));
    case "quadratic":
      return decideByTopScore(quadraticScores(groups, options, rules));
    case "score":
      return decideByTopScore(summed(pointScores));
    case "borda":
      return decideByTopScore(bordaScores(groups, options, rules));
    case "copeland": {
      const pairs = pairwiseMatrix(groups, options, rules);
      return { ...decideByTopScore(copelandScores(pairs, groups, rules)), pairs: toStrings(pairs) };
    }
    case "schulze":
      return decideSchulze(vote, cast, draw);
    case "ranked-choice": {
      const { scores, leaders, rounds } = countInstantRunoff(groups, options, rules, draw);
      // Without any ballot all options are tied, and none leads.
      const isEmpty = cast.weight === 0n && rules.edition === "2";
      return { ...decideByTopScore(scores, isEmpty ? [] : leaders), rounds };
    }
    case "stv": {
      const { withdrawn } = vote.eligible;
      const { scores, elected, tied, quota, rounds } = new StvCount(groups, options, rules, draw, withdrawn);
      const open = tied.length === 0 ? 0 : Number(rules.method?.seats ?? 1) - elected.length;
      const decision = decideMultiWinner(vote, { winners: elected, tied, open }, cast, draw);
      return { ...decision, scores, quota: quota.toString(), rounds };
    }
    case "budget": {
      const scores = summed(approvalScores);
      const spending = allocateBudget(vote, scores, (support) => measuresOfLeader(support, cast), draw);
      const winners = spending.filter(({ answer }) => answer === "FUNDED").map(({ choice }) => choice);
      return { ...decideMultiWinner(vote, { winners, tied: [], open: 0 }, cast, draw), scores, spending };
    }
  }
}

function decideSchulze(vote: CountInput, cast: CastTotals, draw: Draw): Decided {
  const by = vote.rules.method?.strength ?? "WINNING_VOTES";
  const pairs = pairwiseMatrix(vote.groups, vote.choices.length, vote.rules);
  const dropped = droppedOptions(vote, pairs);
  const isRunning = (i: number) => !dropped.some(({ choice }) => choice === i + 1);
  const { weakest } = strongestPaths(pairs, by, isRunning);
  const compare = (i: number, j: number) => compareVictories(weakest[i]?.[j] ?? null, weakest[j]?.[i] ?? null, by);
  const places = pairs.map((_, i) => i);
  const scores = places.map((i) => Ratio.of(BigInt(places.filter((j) => compare(i, j) > 0).length)));
  const unbeaten = places.filter((i) => isRunning(i) && places.every((j) => compare(i, j) >= 0)).map((i) => i + 1);
  return {
    ...decideSingleWinner(vote, scores, cast.weight === 0n ? [] : unbeaten, cast, draw),
    scores,
    pairs: toStrings(pairs),
    paths: weakest.map((row) => row.map((victory) => strengthOf(victory, by).toString())),
    ...(dropped.length > 0 && { dropped }),
  };
}

function toStrings(rows: readonly (readonly bigint[])[]): string[][] {
  return rows.map((row) => row.map(String));
}
