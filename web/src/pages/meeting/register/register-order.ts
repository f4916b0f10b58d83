import type { Register } from "./use-register";

/** Sorts ids by last name, and keeps those that match `typed`. Ids that the register lacks come last, and always stay. */
export function inRegisterOrder(ids: readonly string[], register: Register, typed = ""): string[] {
  const wanted = new Set(ids);
  const known = (typed ? register.search(typed) : register.people).flatMap(({ id }) => (wanted.has(id) ? id : []));
  return [...known, ...[...wanted].filter((id) => !register.byId.has(id))];
}
