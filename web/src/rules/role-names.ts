// The names of the roles in a space.
import { messages } from "../i18n/messages";
import { formatList } from "../i18n/numbers";
import { type Role, rolesFrom } from "./roles";

/** Routes that use it must load the messages of `roles`. */
export const roleText = messages<typeof import("../i18n/roles.en.json")>("roles");

/** "moderators, admins and owners" */
export function formatRoles(list: readonly Role[], type?: "disjunction"): string {
  return formatList(
    list.map((role) => roleText(`some.${role}`)),
    type,
  );
}

/** Names all roles with at least the rights of `minRole`. */
export function formatRolesFrom(minRole: Role): string {
  return formatRoles(minRole === "MEMBER" ? [minRole] : rolesFrom(minRole));
}
