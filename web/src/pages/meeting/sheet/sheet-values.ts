// Converts between a sheet (the tellers' record of one vote's paper ballots) and the values of its form.

import type { Schemas } from "../../../api/types";
import type { Choice } from "../../../count/model";
import { requireWeight, toWeightInput } from "../../../i18n/weight-input";
import type { WeightScale } from "../../../i18n/weights";

export type TellerSheet = Schemas["Sheet"];

export interface SheetValues {
  /** The version of the stored sheet that this input is based on. */
  version: number;
  /** Whether tellers enter only who voted and the totals (an urn), instead of each voter's choice. */
  isUrn: boolean;
  /** Whether the vote was by a show of hands. */
  hands: boolean;
  /** Each voter's choice, by voter id. Not used for an urn. */
  choices: Readonly<Record<string, Choice>>;
  /** For an urn: the ids of the voters who took part. */
  voters: readonly string[];
  /** For an urn: each option's total, as typed. `blank` is the total of blank ballots. */
  totals: readonly string[];
  blank: string;
}

export function sheetValuesOf({ version, urnOnly, urn, hands, rows }: TellerSheet, scale: WeightScale): SheetValues {
  return {
    version,
    isUrn: urnOnly || urn !== null,
    hands,
    choices: Object.fromEntries(
      rows.flatMap(({ voterId, choice }) => (choice === null ? [] : [[voterId, choice as Choice]])),
    ),
    voters: rows.flatMap(({ voterId, setAside }) => (setAside ? [] : voterId)),
    totals: urn?.totals.map((total) => toWeightInput(total, scale)) ?? [],
    blank: urn ? toWeightInput(urn.blank, scale) : "",
  };
}

export const enteredVoterIds = ({ isUrn, voters, choices }: SheetValues) => (isUrn ? voters : Object.keys(choices));

export function withChoice(values: SheetValues, voterId: string, choice: Choice | null): SheetValues {
  const { [voterId]: _, ...others } = values.choices;
  return { ...values, choices: choice === null ? others : { ...others, [voterId]: choice } };
}

/** Enters this choice for all voters who have neither an online ballot nor an entry yet. */
export function withAllOthers(values: SheetValues, { missing }: TellerSheet, choice: Choice): SheetValues {
  return {
    ...values,
    choices: { ...Object.fromEntries(missing.map(({ voterId }) => [voterId, choice])), ...values.choices },
  };
}

/** The weights of voters without an online ballot. Each of `voters` takes their weight back from their proxy. */
export function weightsWith(voters: readonly string[], { missing }: TellerSheet): Map<string, bigint> {
  const taking = new Set(voters);
  const weights = new Map(missing.map(({ voterId, weight }) => [voterId, BigInt(weight)]));
  for (const { voterId, holderId, ownWeight } of missing) {
    const held = weights.get(holderId ?? "");
    if (holderId && held !== undefined && taking.has(voterId)) {
      weights.set(holderId, held - BigInt(ownWeight));
    }
  }
  return weights;
}

/** The request for these values. An empty total is 0, and one that is no number throws. */
export function sheetRequest(values: SheetValues, options: number, scale: WeightScale) {
  const { version, isUrn, hands, choices, voters, totals, blank } = values;
  const amount = (field: string, typed = "") => requireWeight(field, typed.trim() || "0", scale);
  if (!isUrn) {
    return { version, hands, rows: Object.entries(choices).map(([voterId, choice]) => ({ voterId, choice })) };
  }
  const urn = {
    totals: Array.from({ length: options }, (_, i) => amount(`urn.totals[${i}]`, totals[i])),
    blank: amount("urn.blank", blank),
  };
  return { version, hands, rows: voters.map((voterId) => ({ voterId })), urn };
}

/** Sums each option's weight from the voters' rows, without rows that are set aside (not counted). */
export function totalsOf({ rows }: TellerSheet, options: number): bigint[] {
  return Array.from({ length: options }, (_, i) =>
    rows.reduce(
      (sum, { choice, weight, setAside }) =>
        !setAside && [choice].flat().includes(i + 1) ? sum + BigInt(weight) : sum,
      0n,
    ),
  );
}
