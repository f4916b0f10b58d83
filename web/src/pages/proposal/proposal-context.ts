// Derives what the sections of a proposal's page share: the user's role and rights, and the space's time zone.

import { account } from "../../api/account/session";
import { api } from "../../api/client";
import { memberOf } from "../../api/space-overview";
import type { Schemas } from "../../api/types";
import type { Loaded } from "../../loaded";
import { canModerate, isAtLeast, type Role } from "../../rules/roles";
import { useStore } from "../../store";
import type { VoteKind } from "./kind/vote-kind";
import { spacePartsOf, voteKindOf } from "./kind/vote-kinds";
import type { Viewer } from "./stop-actions";

export interface ProposalContext extends Viewer {
  kind: VoteKind;
  isAuthor: boolean;
  /** The ids of the owners and admins of a token space. */
  admins: readonly string[] | undefined;
  canPropose: boolean;
  /** Joins the space from this page; null if the space does not offer that. */
  follow: (() => Promise<void>) | null;
  /** Whether the user may hide comments and close the discussion. */
  canModerate: boolean;
  /** Null for non-members, undefined while loading. */
  member: Schemas["OwnSpace"] | null | undefined;
  /** The time zone of the space: null if it has none, undefined until it is known. */
  zone: string | null | undefined;
}

const NO_ROLES: readonly Role[] = [];

export function useProposalContext(
  proposal: Schemas["Proposal"],
  { data, problem, reload }: Loaded<Schemas["SpaceOverview"]>,
): ProposalContext {
  const id = useStore(account)?.id ?? null;
  // If the request fails, the page is shown as to a non-member.
  const isKnown = id === null || (data ?? problem) !== null;
  const member = data && memberOf(data);
  const settings = data?.settings.settings;
  return {
    id,
    role: member?.role,
    member: isKnown ? member : undefined,
    kind: voteKindOf(proposal),
    isAuthor: id === proposal.authorId,
    admins: data?.admins ?? undefined,
    canPropose: !!settings && isAtLeast(member?.role, settings.proposing.role),
    follow:
      data && spacePartsOf(data.space)?.offersFollowing
        ? () => api.post("/api/v1/spaces/{idOrSlug}/join", { path: { idOrSlug: data.space.id } }).then(reload)
        : null,
    canModerate: canModerate(member?.role),
    vetoRoles: settings?.timelock.vetoRoles ?? NO_ROLES,
    zone: settings ? (settings.voting?.timeZone ?? null) : problem ? null : undefined,
  };
}
