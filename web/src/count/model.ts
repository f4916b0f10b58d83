// The input of a count, and accessors for the different kinds of choice.
import type { Schemas } from "../api/types";

export type Choice = Schemas["Choice"];
export type Rules = NonNullable<Schemas["Rules"]>;
export type VotingSystem = NonNullable<Rules["system"]>;
export type ResultDocument = Schemas["ResultDocument"];

/** Ballots with the same choice and the same weight. */
export interface BallotGroup {
  choice: Choice;
  /** The weight of each single ballot. */
  weight: bigint;
  ballots: bigint;
}

/** The decrypted totals of a secret vote. */
export interface Sums {
  options: readonly bigint[];
  /** The weight of the blank ballots. */
  blank: bigint;
  cast: { weight: bigint; ballots: bigint };
}

/** Options are numbered from 1. */
export interface CountInput {
  system: VotingSystem;
  choices: readonly string[];
  /** The rules with all defaults filled in, as they are frozen with a proposal. */
  rules: Rules;
  eligible: ResultDocument["eligible"];
  groups: readonly BallotGroup[];
  /** In place of the groups, for a secret vote. */
  sums?: Sums | null;
  /** The turnout of a secret vote whose totals stay encrypted. */
  sealed?: Sums["cast"] | null;
  /** The totals that tellers counted by hand. These ballots are not in `groups`, `sums` or `sealed`. */
  urn?: Sums | null;
}

export function weightOf({ weight, ballots }: BallotGroup): bigint {
  return weight * ballots;
}

/** Whether this stands for the choice of a secret ballot. */
export function isEncrypted(choice: Choice | null): choice is Schemas["EncryptedChoice"] {
  return typeof (choice as Schemas["EncryptedChoice"] | null)?.encrypted === "string";
}

/** Whether this is the placeholder choice of an anonymous paper ballot, which is counted only in the urn's totals. */
export const isPaper = (choice: unknown): boolean => typeof (choice as { paper?: unknown } | null)?.paper === "string";

/** Whether a vote fills seats by approval. */
export const isElection = (system: string | undefined, { method }: Rules): boolean =>
  system === "approval" && method?.seats !== undefined;

/** Whether a vote fills seats, by approval or by transferable votes. */
export const fillsSeats = ({ method }: Rules): boolean => method?.seats !== undefined;

/** The number of the option that means "none of the others", if there is one. */
export const noneOption = ({ defaultOption }: Rules, options: number): number | null =>
  defaultOption ? (defaultOption.option ?? options) : null;

/** The option numbers of the candidates; empty unless the vote fills seats. */
export const candidatesOf = (rules: Rules, options: number): number[] =>
  optionNumbers(fillsSeats(rules) ? options : 0).filter((one) => one !== noneOption(rules, options));

/** The ranks of a ranking, the best first; a rank can be empty. */
export function ranksOf(choice: Choice): number[][] {
  return (choice as Schemas["Ranking"]).map((rank) => (Array.isArray(rank) ? rank : [rank]));
}

/** The options of a ballot that gives points, and how many. */
export function pointsOf(choice: Choice): [option: number, points: bigint][] {
  return Object.entries(choice as Schemas["Points"]).map(([option, points]) => [Number(option), BigInt(points)]);
}

/** The options that a ballot approves of, or the one that it names. */
export function optionsOf(choice: Choice): number[] {
  return typeof choice === "number" ? [choice] : (choice as number[]);
}

export function optionNumbers(options: number): number[] {
  return Array.from({ length: options }, (_, i) => i + 1);
}

/** Whether the vote decided nothing because no ballots were cast. An optimistic vote passes in that case. */
export const decidesNothing = ({ outcome, cast }: ResultDocument) => cast.ballots === "0" && outcome !== "SUCCEEDED";
