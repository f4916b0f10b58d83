import { useSpace } from "../../api/names";
import type { Schemas } from "../../api/types";
import { VoteCard } from "../../cards/vote-card";

/** A proposal by the person, with the name of its space. */
export function Proposal({ vote }: { vote: Schemas["ProposalSummary"] }) {
  const space = useSpace(vote.spaceId)?.name ?? null;
  return (
    <VoteCard
      id={vote.id}
      title={vote.title}
      authorId={vote.authorId}
      space={space}
      state={vote.state}
      startsAt={vote.startsAt}
      endsAt={vote.endsAt}
    />
  );
}
