// Converts between a tellers' sheet and the values of its form.

import type { Schemas } from "../../../api/types";
import type { Choice } from "../../../count/model";
import { requireWeight, toWeightInput } from "../../../i18n/weight-input";
import type { WeightScale } from "../../../i18n/weights";

export type Sheet = Schemas["Sheet"];

export interface SheetValues {
  /** The version of the sheet on which this input builds. */
  version: number;
  isUrn: boolean;
  hands: boolean;
  /** The choices on a named sheet, by voter. */
  choices: Readonly<Record<string, Choice>>;
  /** The voters who took part in an urn. */
  voters: readonly string[];
  /** As typed, by option. */
  totals: readonly string[];
  blank: string;
}

export function sheetValuesOf({ version, urnOnly, urn, hands, rows }: Sheet, scale: WeightScale): SheetValues {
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

/** The voters who have a tick. */
export const takingPart = ({ isUrn, voters, choices }: SheetValues) => (isUrn ? voters : Object.keys(choices));

export function withChoice(values: SheetValues, voterId: string, choice: Choice | null): SheetValues {
  const { [voterId]: _, ...others } = values.choices;
  return { ...values, choices: choice === null ? others : { ...others, [voterId]: choice } };
}

/** Gives this choice to all who have neither a ballot nor a row. */
export function withAllOthers(values: SheetValues, { missing }: Sheet, choice: Choice): SheetValues {
  return {
    ...values,
    choices: { ...Object.fromEntries(missing.map(({ voterId }) => [voterId, choice])), ...values.choices },
  };
}

/** The weight of each missing voter if `voters` take part. A giver who votes takes the proxy back. */
export function weightsWith(voters: readonly string[], { missing }: Sheet): Map<string, bigint> {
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

/** The weight for each option on a named sheet of ticks, without the rows that are set aside. */
export function totalsOf({ rows }: Sheet, options: number): bigint[] {
  return Array.from({ length: options }, (_, i) =>
    rows.reduce(
      (sum, { choice, weight, setAside }) =>
        !setAside && [choice].flat().includes(i + 1) ? sum + BigInt(weight) : sum,
      0n,
    ),
  );
}
