import type { Schemas } from "../../../api/types";
import { SpaceLabel } from "../../../connected/space-label";
import { VoteCard } from "../../../connected/vote-card";

/** A proposal on a public profile, with the name of its space. */
export function ProposalCard({ vote }: { vote: Schemas["ProposalSummary"] }) {
  const { id, title, spaceId, state, system, startsAt, endsAt } = vote;
  return <VoteCard {...{ id, title, state, system, startsAt, endsAt }} space={<SpaceLabel id={spaceId} />} />;
}
