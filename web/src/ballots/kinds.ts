import type { Choice, Rules, System } from "../count/ballots";

/** What people do on a ballot. */
export type Kind = "one" | "several" | "budget" | "split" | "score" | "order";

export const KINDS: Readonly<Record<System, Kind>> = {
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

/** What the ballots of a vote are made of. */
export interface Terms {
  system: System;
  rules: Rules;
  /** The texts of the options. Ballots name them by their numbers, from 1. */
  choices: readonly string[];
}

/** Whether a ballot is shown once more before it is cast. Ticks speak for themselves; ranks, points and costs do not. */
export function needsReview({ system }: Terms): boolean {
  return KINDS[system] !== "one" && KINDS[system] !== "several";
}

export interface BallotProps extends Terms {
  /** Null until something was chosen. */
  value: Choice | null;
  onChange(value: Choice | null): void;
}

/** Why a ballot cannot be sent yet, and the number in that sentence. */
export interface Flaw {
  key: "flaw.one" | "flaw.several" | "flaw.most" | "flaw.points" | "flaw.parts" | "flaw.order" | "flaw.all";
  count: number;
}

/** All parts of a split vote together. The API takes no more. */
export const MOST_PARTS = 10_000;

/** What is missing or too much; null if the ballot can be sent. The server checks all rules again. */
export function flawOf({ system, rules: { method = {} }, choices }: Terms, value: Choice | null): Flaw | null {
  const flaw = (key: Flaw["key"], count = 0): Flaw => ({ key, count });
  switch (KINDS[system]) {
    case "one":
      return value === null ? flaw("flaw.one") : null;
    case "several":
    case "budget": {
      const named = (value as number[] | null)?.length ?? 0;
      const most = Number(method.mostApprovals ?? 0);
      if (most > 0 && named > most) {
        return flaw("flaw.most", most);
      }
      return named === 0 && !method.none ? flaw("flaw.several") : null;
    }
    case "score":
      return sumOf(value) === 0 ? flaw("flaw.points") : null;
    case "split":
      return sumOf(value) === 0
        ? flaw("flaw.points")
        : sumOf(value) > MOST_PARTS
          ? flaw("flaw.parts", MOST_PARTS)
          : null;
    case "order": {
      const named = ((value as number[][] | null) ?? []).flat().length;
      const isWhole = method.partial !== false || named === choices.length;
      return named === 0 ? flaw("flaw.order") : isWhole ? null : flaw("flaw.all", choices.length);
    }
  }
}

export function sumOf(points: Choice | null): number {
  return Object.values((points ?? {}) as Record<string, number>).reduce((all, one) => all + one, 0);
}

/** What is sent for a ballot that has no flaw: nothing chosen can be a choice. */
export function sentAs({ system }: Terms, value: Choice | null): Choice {
  return value ?? (system === "approval" ? [] : 0);
}

/** Whether two ballots say the same. */
export function isSameChoice(one: Choice | null, other: Choice | null): boolean {
  return plain(one) === plain(other);
}

function plain(choice: Choice | null): string {
  if (Array.isArray(choice)) {
    return JSON.stringify(choice.map((rank) => (Array.isArray(rank) && rank.length === 1 ? rank[0] : rank)));
  }
  // Points of zero say as much as no points.
  return choice !== null && typeof choice === "object"
    ? JSON.stringify(Object.entries(choice).filter(([, points]) => points > 0))
    : JSON.stringify(choice);
}
