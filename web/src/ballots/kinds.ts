// Maps voting systems to kinds of ballot, and validates and compares choices.
import type { Choice, Rules, VotingSystem } from "../count/model";
import type { CandidateProfile } from "./candidates";

/** The kind of input that a ballot uses. */
export type BallotKind = "one" | "several" | "budget" | "split" | "score" | "order";

export const BALLOT_KINDS: Readonly<Record<VotingSystem, BallotKind>> = {
  basic: "one",
  optimistic: "one",
  "single-choice": "one",
  approval: "several",
  budget: "budget",
  weighted: "split",
  quadratic: "split",
  score: "score",
  borda: "order",
  copeland: "order",
  schulze: "order",
  "ranked-choice": "order",
  stv: "order",
};

/** What is needed to render and validate a ballot. */
export interface BallotSpec {
  system: VotingSystem;
  rules: Rules;
  /** The texts of the options. Ballots name them by their numbers, from 1. */
  choices: readonly string[];
  /** The candidates' photos and statements, in the same order. */
  profiles?: readonly CandidateProfile[];
  /** The numbers of the candidates who no longer stand. */
  withdrawn?: readonly number[];
}

/**
 * Whether the voter reviews the ballot before casting it. Simple checkboxes and radio buttons need no review, and the
 * server must not see a secret choice.
 */
export function needsReview({ system, rules }: BallotSpec): boolean {
  return !rules.secret && BALLOT_KINDS[system] !== "one" && BALLOT_KINDS[system] !== "several";
}

export interface BallotProps extends BallotSpec {
  /** Null until something was chosen. */
  value: Choice | null;
  onChange(value: Choice | null): void;
}

/** A validation error: the key of its message, and the number in it. */
export interface BallotError {
  key: "flaw.one" | "flaw.several" | "flaw.most" | "flaw.points" | "flaw.parts" | "flaw.order" | "flaw.all";
  count: number;
}

/** The API's limit for the sum of points in a split ballot. */
export const MAX_PARTS = 10_000;

/** Returns null if the ballot is valid. The server validates it again. */
export function validateBallot(
  { system, rules: { method = {} }, choices, withdrawn = [] }: BallotSpec,
  value: Choice | null,
): BallotError | null {
  const error = (key: BallotError["key"], count = 0): BallotError => ({ key, count });
  switch (BALLOT_KINDS[system]) {
    case "one":
      return value === null ? error("flaw.one") : null;
    case "several":
    case "budget": {
      const selected = (value as number[] | null)?.length ?? 0;
      const maxApprovals = Number(method.mostApprovals ?? 0);
      if (maxApprovals > 0 && selected > maxApprovals) {
        return error("flaw.most", maxApprovals);
      }
      return selected === 0 && (value === null || !method.none) ? error("flaw.several") : null;
    }
    case "score":
      return totalPoints(value) === 0 ? error("flaw.points") : null;
    case "split":
      if (totalPoints(value) === 0) {
        return error("flaw.points");
      }
      return totalPoints(value) > MAX_PARTS ? error("flaw.parts", MAX_PARTS) : null;
    case "order": {
      const selected = ((value as number[][] | null) ?? []).flat().length;
      const standing = choices.length - withdrawn.length;
      if (selected === 0) {
        return error("flaw.order");
      }
      return method.partial === false && selected < standing ? error("flaw.all", standing) : null;
    }
  }
}

export function totalPoints(points: Choice | null): number {
  return Object.values((points ?? {}) as Record<string, number>).reduce((all, one) => all + one, 0);
}

/** A choice that was made before a candidate withdrew, without that candidate. */
export function withoutWithdrawn({ withdrawn = [] }: BallotSpec, value: Choice | null): Choice | null {
  if (withdrawn.length === 0 || !Array.isArray(value) || value.length === 0) {
    return value;
  }
  const rest = value.flat().filter((option) => !withdrawn.includes(option));
  return rest.length === 0 ? null : rest;
}

/** The choice to send for a valid ballot. If the ranking must be complete, appends the withdrawn candidates. */
export function choiceToSend({ rules, withdrawn = [] }: BallotSpec, value: Choice | null): Choice {
  return Array.isArray(value) && rules.method?.partial === false ? [...value, ...withdrawn] : (value ?? []);
}

/** Whether two ballots say the same. */
export function isSameChoice(one: Choice | null, other: Choice | null): boolean {
  return normalize(one) === normalize(other);
}

function normalize(choice: Choice | null): string {
  if (Array.isArray(choice)) {
    return JSON.stringify(choice.map((rank) => (Array.isArray(rank) && rank.length === 1 ? rank[0] : rank)));
  }
  // Zero points equal no entry.
  return choice !== null && typeof choice === "object"
    ? JSON.stringify(Object.entries(choice).filter(([, points]) => points !== 0))
    : JSON.stringify(choice);
}
