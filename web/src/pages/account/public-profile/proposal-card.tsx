import { useSpaceName } from "../../../api/lookups";
import type { Schemas } from "../../../api/types";
import { VoteCard } from "../../../connected/vote-card";

/** A proposal on a public profile, with the name of its space. */
export function ProposalCard({ vote }: { vote: Schemas["ProposalSummary"] }) {
  const space = useSpaceName(vote.spaceId);
  return (
    <VoteCard
      id={vote.id}
      title={vote.title}
      space={space}
      state={vote.state}
      system={vote.system}
      startsAt={vote.startsAt}
      endsAt={vote.endsAt}
    />
  );
}
