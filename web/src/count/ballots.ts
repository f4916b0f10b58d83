import type { Schemas } from "../api/types";

export type Choice = Schemas["Choice"];
export type Rules = NonNullable<Schemas["Rules"]>;
export type System = NonNullable<Rules["system"]>;
export type Result = Schemas["ResultDocument"];

/** Ballots that say the same and weigh the same. */
export interface Pile {
  choice: Choice;
  /** Of each of them. */
  weight: bigint;
  ballots: bigint;
}

/** What is counted. Options have numbers from 1. */
export interface Vote {
  system: System;
  choices: readonly string[];
  /** Complete, as they are frozen with a proposal. */
  rules: Rules;
  eligible: Result["eligible"];
  piles: readonly Pile[];
}

export function weightOf({ weight, ballots }: Pile): bigint {
  return weight * ballots;
}

/** The ranks of a ranking, the best first; a rank can be empty. */
export function ranksOf(choice: Choice): number[][] {
  return (choice as Schemas["Ranking"]).map((rank) => (Array.isArray(rank) ? rank : [rank]));
}

/** The options of a ballot that gives points, and how many. */
export function pointsOf(choice: Choice): [option: number, points: bigint][] {
  return Object.entries(choice as Schemas["Points"]).map(([option, points]) => [Number(option), BigInt(points)]);
}

/** The options that a ballot approves of, or the one that it names. */
export function namedBy(choice: Choice): number[] {
  return typeof choice === "number" ? [choice] : (choice as number[]);
}

export function range(options: number): number[] {
  return Array.from({ length: options }, (_, i) => i + 1);
}
