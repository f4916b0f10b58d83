// Decides whether a user may withdraw, cancel or veto a proposal in its current state.
import type { Schemas } from "../../api/types";
import { canModerate, type Role } from "../../rules/roles";

export interface Viewer {
  /** Null for guests. */
  id: string | null;
  role: Role | undefined;
  /** The roles that may veto in this space. */
  vetoRoles: readonly Role[];
}

/** Authors withdraw a proposal, moderators cancel it, and roles with a veto block its actions. */
export type StopAction = "withdraw" | "cancel" | "veto";

export function allowedStopActions(
  { state, authorId }: Pick<Schemas["Proposal"], "state" | "authorId">,
  { id, role, vetoRoles }: Viewer,
): StopAction[] {
  const mayVeto = role !== undefined && vetoRoles.includes(role);
  switch (state) {
    case "SIGNING":
    case "PENDING":
      return id === authorId ? ["withdraw"] : canModerate(role) || mayVeto ? ["cancel"] : [];
    case "ACTIVE":
    case "TALLYING":
    case "HELD":
      return canModerate(role) || mayVeto ? ["cancel"] : [];
    case "CHALLENGE":
    case "QUEUED":
      return mayVeto ? ["veto"] : [];
    case "EXECUTED_WITH_ERRORS":
      return mayVeto ? ["cancel"] : [];
    default:
      return [];
  }
}
