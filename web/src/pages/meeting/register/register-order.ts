import type { MemberRegister } from "./use-register";

/** Sorts member ids by last name and filters them by the search text. Ids not in the register are always appended. */
export function inRegisterOrder(ids: readonly string[], register: MemberRegister, typed = ""): string[] {
  const wanted = new Set(ids);
  const known = (typed ? register.search(typed) : register.people).flatMap(({ id }) => (wanted.has(id) ? id : []));
  return [...known, ...[...wanted].filter((id) => !register.byId.has(id))];
}
