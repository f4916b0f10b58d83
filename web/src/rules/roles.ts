// The roles in a space: their order and their rights.
import type { Schemas } from "../api/types";

export type Role = Schemas["Role"];

/** The same order as on the server. Guardians rank with authors. */
const RANKS: Record<Role, number> = { MEMBER: 0, AUTHOR: 1, GUARDIAN: 1, MODERATOR: 2, ADMIN: 3, OWNER: 4 };

/** All roles, the lowest first. */
export const ROLES = Object.keys(RANKS) as readonly Role[];

/** Whether `role` has at least the rights of `minRole`. Non-members have none. */
export function isAtLeast(role: Role | undefined, minRole: Role): boolean {
  return role !== undefined && RANKS[role] >= RANKS[minRole];
}

/** Whether `role` may manage members and rules. */
export function canManage(role: Role | undefined): boolean {
  return isAtLeast(role, "ADMIN");
}

/** Whether `role` may cancel proposals of others and hide their comments. */
export function canModerate(role: Role | undefined): boolean {
  return role === "GUARDIAN" || isAtLeast(role, "MODERATOR");
}

/** The roles with at least the rights of `minRole`, the lowest first. */
export function rolesFrom(minRole: Role): Role[] {
  return ROLES.filter((role) => isAtLeast(role, minRole));
}

const ASSIGNABLE_BY_ADMINS: readonly Role[] = ["MEMBER", "AUTHOR", "MODERATOR"];

/** The roles that a person with `role` may give, and whose members they may change. */
export function assignableRoles(role: Role | undefined): readonly Role[] {
  return role === "OWNER" ? ROLES : role === "ADMIN" ? ASSIGNABLE_BY_ADMINS : [];
}
