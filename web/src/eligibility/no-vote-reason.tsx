import "../common";
import { useMembership } from "../api/membership";
import type { Schemas } from "../api/types";
import { words } from "../words/words";

const text = words<typeof import("../words/eligibility.en.json")>("eligibility");

interface Props {
  proposal: Schemas["Proposal"];
  /** Whether the reader is in the electorate, but has no weight left. */
  hasEntry?: boolean;
}

/** Tells a reader who cannot vote on a running proposal why. */
export default function NoVoteReason({ proposal, hasEntry = false }: Props) {
  const { member, isKnown } = useMembership(proposal.spaceId);
  const reason = hasEntry ? "NO_WEIGHT_LEFT" : isKnown && reasonOf(proposal, member);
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
