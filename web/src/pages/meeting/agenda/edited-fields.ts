import { canonicalJson } from "../../../crypto/canonical-json";

export const isSameJson = (one: unknown, other: unknown) => canonicalJson(one ?? null) === canonicalJson(other ?? null);

/**
 * The stored object with only those fields replaced that were edited. A form shows less than the API allows, so what it
 * builds from untouched input (`untouched`) can differ from what is stored.
 */
export function applyEditedFields<T extends object>(stored: T, untouched: T, edited: T): T {
  const names = Object.keys({ ...stored, ...untouched, ...edited }) as (keyof T)[];
  const entries = names.map((name) => [name, (isSameJson(untouched[name], edited[name]) ? stored : edited)[name]]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}
