// Splits a delegation between delegates, and validates their shares.

import { fieldProblem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/delegation.en.json")>("delegation");

/** A delegate with their share of the user's vote. */
export interface DelegateShare {
  id: string;
  percent: number;
}

/** Splits the vote evenly in whole percent. The first delegates get the remainder. */
export function addDelegate(chosen: readonly DelegateShare[], id: string): DelegateShare[] {
  const ids = [...chosen.map((one) => one.id), id];
  return ids.map((one, i) => ({ id: one, percent: Math.floor(100 / ids.length) + (i < 100 % ids.length ? 1 : 0) }));
}

/** Removes a delegate. If only one is left, that one gets the whole vote. */
export function removeDelegate(chosen: readonly DelegateShare[], id: string): DelegateShare[] {
  const rest = chosen.filter((one) => one.id !== id);
  return rest.length === 1 ? rest.map((one) => ({ ...one, percent: 100 })) : rest;
}

/** The shares for the API. Throws a field error if there is no delegate or the sum is above 100 %. */
export function toValidShares(chosen: readonly DelegateShare[]): Schemas["DelegationShare"][] {
  if (chosen.length === 0) {
    throw fieldProblem("who", text("who.missing"));
  }
  if (chosen.reduce((sum, { percent }) => sum + percent, 0) > 100) {
    throw fieldProblem(`part-${chosen[0]?.id}`, text("part.too-much"));
  }
  return chosen.map(({ id, percent }) => ({ delegateId: id, basisPoints: Math.round(percent * 100) }));
}
