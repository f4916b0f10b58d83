import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ChoiceSummary } from "../../../ballots/choice-summary";
import { PagedList } from "../../../components/list/paged-list";
import { PersonById } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";
import { ballotSpecOf } from "./ballot-spec";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

/** Lists the public ballots of a vote: voter, weight, choice and reason. */
export default function PublicBallots({ proposal }: { proposal: Schemas["Proposal"] }) {
  const ballots = useList("/api/v1/proposals/{id}/ballots", { path: { id: proposal.id } });
  return (
    <PagedList of={ballots} keyOf={({ voterId }) => voterId} empty={<p class="quiet">{text("standing.nothing")}</p>}>
      {({ voterId, choice, weight, reason }) => (
        <div class="card public-ballot">
          <p class="row">
            <PersonById id={voterId} />
            <span class="quiet small">{text("weight", { weight: formatWeight(weight, proposal) })}</span>
          </p>
          {!proposal.rules?.secret && <ChoiceSummary {...ballotSpecOf(proposal)} choice={choice} />}
          {reason && <blockquote dir="auto">{reason}</blockquote>}
        </div>
      )}
    </PagedList>
  );
}
