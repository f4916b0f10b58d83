import "../../../chunks/ballot";
import { useGet } from "../../../../api/queries";
import type { Schemas } from "../../../../api/types";
import { ChoiceSummary } from "../../../../ballots/choice-summary";
import { Await } from "../../../../components/loading/await";
import { PersonById } from "../../../../connected/person";
import { messages } from "../../../../i18n/messages";
import { DelegationChart } from "../../../../results/charts/delegation-chart";
import type { VoteProps } from "../../kind/vote-kind";
import { ballotSpecOf } from "../ballot-spec";

const text = messages<typeof import("../../../../i18n/vote.en.json")>("vote");
const MAX_DELEGATES = 5;

/** Shows how the top delegates of a vote voted, and whose weight they cast. */
export default function DelegatedVotes({ proposal, kind }: VoteProps) {
  const { id, spaceId, runoffOf } = proposal;
  const delegates = useGet("/api/v1/spaces/{idOrSlug}/delegates", {
    path: { idOrSlug: spaceId },
    query: { proposalId: runoffOf ?? id, limit: MAX_DELEGATES, topic: undefined },
  });
  const ballots = useGet("/api/v1/proposals/{id}/ballots", {
    path: { id },
    query: { limit: 100, largestFirst: kind.ranksBallots || undefined },
  });
  return (
    <Await of={delegates} fallback={null}>
      {({ items }) =>
        items.length === 0 ? null : (
          <div class="stack">
            <h3>{text(kind.texts.delegates)}</h3>
            {items.map(({ userId }) => (
              <DelegateVote key={userId} proposal={proposal} userId={userId} ballots={ballots.data?.items ?? []} />
            ))}
          </div>
        )
      }
    </Await>
  );
}

interface Props {
  proposal: Schemas["Proposal"];
  userId: string;
  ballots: readonly Schemas["PublicBallot"][];
}

/** Shows nothing for a person who held no delegations when the vote opened. */
function DelegateVote({ proposal, userId, ballots }: Props) {
  const { data } = useGet("/api/v1/proposals/{id}/electorate/{userId}", { path: { id: proposal.id, userId } });
  const ballot = ballots.find(({ voterId }) => voterId === userId);
  return data === null || data.received.length === 0 ? null : (
    <DelegationChart
      delegateId={userId}
      delegateAddress={data.address}
      flows={data.received}
      PersonView={PersonById}
      scale={proposal}
      vote={ballot && <ChoiceSummary {...ballotSpecOf(proposal)} choice={ballot.choice} />}
    />
  );
}
