import { type Result, type Vote, weightOf } from "./ballots";
import {
  type Cast,
  decideBasic,
  decideLead,
  decideOptimistic,
  decideSeveral,
  leadersOf,
  measuresOfLeader,
} from "./decide";
import { droppedBy } from "./default-option";
import { Ratio } from "./ratio";
import { byVictories, compareAll, compareVictories, strengthOf, strongestPaths } from "./systems/pairs";
import { countRunoff } from "./systems/runoff";
import { SeatsCount } from "./systems/seats";
import { spend } from "./systems/spending";
import { byName, byPoints, byRank, byRoots, byShare } from "./systems/sums";
import type { Draw } from "./ties";

/** The part of a certified result that follows from the ballots and the rules. */
export type Counted = Omit<
  Result,
  "proposalId" | "spaceId" | "startsAt" | "endsAt" | "scheduledEndsAt" | "rulesHash" | "electorateRoot"
>;

const noDraw: Draw = () => {
  throw new Error("These rules draw lots: pass what draws them");
};

/**
 * Counts a vote as the platform does, with exact numbers. It is a second implementation: tests compare it with the
 * results in the contracts and with the test data of `tally`, and auditors with the certified result.
 */
export function count(vote: Vote, draw: Draw = noDraw): Counted {
  // Ballots whose weight was taken back do not count.
  const piles = vote.piles.filter(({ weight }) => weight > 0n);
  const cast: Cast = {
    weight: piles.reduce((all, pile) => all + weightOf(pile), 0n),
    ballots: piles.reduce((all, { ballots }) => all + ballots, 0n),
  };
  const { scores, ...rest } = decide({ ...vote, piles }, cast, draw);
  return {
    system: vote.system,
    eligible: eligibleOf(vote),
    cast: { weight: cast.weight.toString(), ballots: cast.ballots.toString() },
    scores: vote.choices.map((label, i) => scoreOf(i + 1, label, scores[i])),
    ...rest,
  };
}

/** A result names the represented voters exactly if its quorum counts them. */
function eligibleOf({ rules, eligible: { represented = "0", ...frozen } }: Vote): Result["eligible"] {
  return rules.quorum?.base === "PRESENT_OR_REPRESENTED" ? { ...frozen, represented } : frozen;
}

function scoreOf(choice: number, label: string, score: Ratio | undefined): Result["scores"][number] {
  const text = score?.text() ?? "0";
  return { choice, label, score: text, ...(score && !score.isWhole && { exact: score.toString() }) };
}

type Decided = Omit<Counted, "system" | "eligible" | "cast" | "scores"> & { scores: Ratio[] };

function decide(vote: Vote, cast: Cast, draw: Draw): Decided {
  const { piles, rules, choices } = vote;
  const options = choices.length;
  const byLead = (scores: Ratio[], leaders = leadersOf(scores)) => ({
    ...decideLead(vote, scores, leaders, cast, draw),
    scores,
  });
  switch (vote.system) {
    case "basic": {
      const scores = byName(piles, options);
      return { ...decideBasic(vote, scores, cast, draw), scores };
    }
    case "optimistic": {
      const scores = byName(piles, options);
      return { ...decideOptimistic(vote, scores, cast), scores };
    }
    case "single-choice":
    case "approval":
      return byLead(byName(piles, options));
    case "weighted":
      return byLead(byShare(piles, options));
    case "quadratic":
      return byLead(byRoots(piles, options, rules));
    case "score":
      return byLead(byPoints(piles, options));
    case "borda":
      return byLead(byRank(piles, options, rules));
    case "copeland": {
      const pairs = compareAll(piles, options, rules);
      return { ...byLead(byVictories(pairs, piles, rules)), pairs: texts(pairs) };
    }
    case "schulze":
      return decideSchulze(vote, cast, draw);
    case "ranked-choice": {
      const { scores, leaders, rounds } = countRunoff(piles, options, rules, draw);
      // Without any ballot all are level, and none leads.
      const isEmpty = cast.weight === 0n && rules.edition === "2";
      return { ...byLead(scores, isEmpty ? [] : leaders), rounds };
    }
    case "stv": {
      const { scores, elected, tied, quota, rounds } = new SeatsCount(piles, options, rules, draw);
      const open = tied.length === 0 ? 0 : Number(rules.method?.seats ?? 1) - elected.length;
      const decision = decideSeveral(vote, { winners: elected, tied, open }, cast, draw);
      return { ...decision, scores, quota: quota.toString(), rounds };
    }
    case "budget": {
      const scores = byName(piles, options);
      const spending = spend(vote, scores, (support) => measuresOfLeader(support, cast), draw);
      const winners = spending.filter(({ answer }) => answer === "FUNDED").map(({ choice }) => choice);
      return { ...decideSeveral(vote, { winners, tied: [], open: 0 }, cast, draw), scores, spending };
    }
  }
}

function decideSchulze(vote: Vote, cast: Cast, draw: Draw): Decided {
  const by = vote.rules.method?.strength ?? "WINNING_VOTES";
  const pairs = compareAll(vote.piles, vote.choices.length, vote.rules);
  const dropped = droppedBy(vote, pairs);
  const isIn = (i: number) => !dropped.some(({ choice }) => choice === i + 1);
  const { weakest } = strongestPaths(pairs, by, isIn);
  const compare = (i: number, j: number) => compareVictories(weakest[i]?.[j] ?? null, weakest[j]?.[i] ?? null, by);
  const places = pairs.map((_, i) => i);
  const scores = places.map((i) => Ratio.of(BigInt(places.filter((j) => compare(i, j) > 0).length)));
  const unbeaten = places.filter((i) => isIn(i) && places.every((j) => compare(i, j) >= 0)).map((i) => i + 1);
  return {
    ...decideLead(vote, scores, cast.weight === 0n ? [] : unbeaten, cast, draw),
    scores,
    pairs: texts(pairs),
    paths: weakest.map((row) => row.map((victory) => strengthOf(victory, by).toString())),
    ...(dropped.length > 0 && { dropped }),
  };
}

function texts(rows: readonly (readonly bigint[])[]): string[][] {
  return rows.map((row) => row.map(String));
}
