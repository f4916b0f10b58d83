// Validates the totals of an urn (anonymous paper slips or raised hands, counted by tellers) and adds them to a count.
import { type CountInput, optionsOf, type Rules, type Sums, weightOf } from "./model";
import { approvalScores, pointScores } from "./systems/scores";

const SUMMED = ["basic", "optimistic", "single-choice", "approval", "budget", "score"];

export const addCast = (one: Sums["cast"], other: Sums["cast"] = { weight: 0n, ballots: 0n }): Sums["cast"] => ({
  weight: one.weight + other.weight,
  ballots: one.ballots + other.ballots,
});

/** Whether the urn's totals are possible for valid ballots of its total weight. */
export function urnFits(
  { options: totals, blank, cast }: Sums,
  { system = "basic", method }: Rules,
  options: number,
): boolean {
  const valid = cast.weight - blank;
  const sum = totals.reduce((all, total) => all + total, 0n);
  const ticks = system === "approval" || system === "budget" ? Number(method?.mostApprovals) || options : 1;
  return (
    SUMMED.includes(system) &&
    totals.length === options &&
    blank >= 0n &&
    totals.every((total) => total >= 0n && total <= valid * BigInt(method?.most ?? 1)) &&
    (system === "score" || (valid <= sum && sum <= valid * BigInt(ticks)))
  );
}

/** The same vote with its urn added to the other ballots. */
export function withUrnAdded({ urn, ...vote }: CountInput): CountInput {
  if (!urn) {
    return vote;
  }
  if (vote.sealed?.ballots) {
    return { ...vote, sealed: addCast(vote.sealed, urn.cast) };
  }
  const { options, blank, cast } = vote.sums ?? sumsOf(vote);
  const added = urn.options.map((total, i) => total + (options[i] ?? 0n));
  return { ...vote, sealed: null, sums: { options: added, blank: blank + urn.blank, cast: addCast(cast, urn.cast) } };
}

function sumsOf({ system, groups, choices }: CountInput): Sums {
  const castOf = (some: typeof groups) =>
    some.reduce((all, group) => addCast(all, { ...group, weight: weightOf(group) }), { weight: 0n, ballots: 0n });
  return {
    options: (system === "score" ? pointScores : approvalScores)(groups, choices.length).map(
      (score) => score.numerator,
    ),
    blank: castOf(groups.filter(({ choice }) => optionsOf(choice).length === 0)).weight,
    cast: castOf(groups),
  };
}
