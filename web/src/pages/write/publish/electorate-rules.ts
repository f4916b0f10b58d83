import type { Schemas } from "../../../api/types";
import type { Rules } from "../draft-rules";

/** The default minimum of ballots in a secret vote. With two, each voter could work out the other's choice. */
const LEAST_BALLOTS = 3;

export interface ElectorateRules {
  inviteesEligible: boolean;
  oneMemberOneVote: boolean;
  leastBallots?: string;
}

/**
 * Suggests the rules that depend on who can vote, and counts the voters. If the vote `startsLater`, the voters may
 * still change, so the rules for secrecy are cautious.
 */
export function proposeRules(
  chosen: Rules,
  size: Schemas["ElectorateSize"] | null,
  startsLater = false,
): { rules: ElectorateRules; voters: number } {
  const invitees = size?.inviteesWithWeight ?? 0;
  const inviteesEligible = !chosen.token && (chosen.inviteesEligible ?? invitees > 0);
  const voters = (size?.voters ?? LEAST_BALLOTS) + (inviteesEligible ? invitees : 0);
  const expected = (startsLater || chosen.token) && voters <= 1 ? LEAST_BALLOTS : voters;
  const leastBallots = chosen.leastBallots ?? String(Math.max(1, Math.min(LEAST_BALLOTS, expected)));
  // Never for token votes, because a holder can split a balance among any number of wallets.
  const oneMemberOneVote =
    !chosen.token && (chosen.oneMemberOneVote ?? (!!chosen.secret && (startsLater || size?.weightsDiffer === true)));
  return { voters, rules: { inviteesEligible, oneMemberOneVote, ...(chosen.secret && { leastBallots }) } };
}

/** Whether the totals of a secret vote can give ballots away, and one vote for each member would prevent it. */
export function revealsBallots(
  { secret, token, oneMemberOneVote }: Rules,
  size: Schemas["ElectorateSize"] | null,
): boolean {
  return !!secret && !token && !!size?.weightsDiffer && !oneMemberOneVote;
}
