// The space whose settings are shown, with the user's role in it, and the defaults of its invitations.
import { useMembership } from "../../api/membership";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import type { Loaded } from "../../loaded";
import type { Role } from "../../rules/roles";

export const INVITATION_DEFAULTS = { role: "MEMBER", validDays: 30 } as const;

export interface ManagedSpace {
  space: Schemas["Space"];
  /** Undefined for non-members. */
  role?: Role;
}

/** Takes the space from the user's memberships, or loads it for a non-member. */
export function useManagedSpace(slug: string): Loaded<ManagedSpace> {
  const { member, isKnown } = useMembership(slug);
  const isNonMember = isKnown && member === null;
  const other = useGet(isNonMember ? "/api/v1/spaces/{idOrSlug}" : null, { path: { idOrSlug: slug } });
  return { ...other, data: member ?? (other.data && { space: other.data }) };
}
