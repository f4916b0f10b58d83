import type { Schemas } from "../../../api/types";
import { SpaceLabel } from "../../../connected/space-label";
import { VoteCard } from "../../../connected/vote-card";

/** A proposal on a public profile, with the name of its space. */
export function ProposalCard({ vote }: { vote: Schemas["ProposalSummary"] }) {
  const space = <SpaceLabel id={vote.spaceId} />;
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
