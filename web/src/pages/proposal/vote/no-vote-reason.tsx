// Explains why the user cannot vote on a running proposal.
import { account } from "../../../api/account/session";
import { useMembership } from "../../../api/membership";
import type { Schemas } from "../../../api/types";
import { messages } from "../../../i18n/messages";
import type { VoteProps } from "../kind/vote-kind";

const text = messages<typeof import("../../../i18n/eligibility.en.json")>("eligibility");

interface Props extends VoteProps {
  /** Whether the user is in the electorate, but has no weight left. */
  hasEntry?: boolean;
}

export default function NoVoteReason({ proposal, kind, hasEntry = false }: Props) {
  const { member, isKnown } = useMembership(proposal.spaceId);
  const isExcluded = kind.excluded?.includes(account.value?.id ?? "");
  const reason = isExcluded ? "EXCLUDED" : hasEntry ? "NO_WEIGHT_LEFT" : isKnown && reasonOf(proposal, member);
  return (
    <span>
      {text("no-vote")} {reason && text(reason)}
    </span>
  );
}

function reasonOf({ rules, startsAt }: Schemas["Proposal"], member: Schemas["OwnSpace"] | null) {
  if (member === null) {
    return rules?.inviteesEligible ? "NOT_ACCEPTED" : "NOT_A_MEMBER";
  }
  return startsAt !== null && Date.parse(member.joinedAt) > Date.parse(startsAt) ? "JOINED_LATER" : "NO_WEIGHT";
}
