import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { PagedList } from "../../../components/list/paged-list";
import { PersonById } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

/** Lists who was entitled to vote, with the weights from the start of the vote. */
export default function VoterList({ proposal }: { proposal: Schemas["Proposal"] }) {
  const voters = useList("/api/v1/proposals/{id}/electorate/voters", { path: { id: proposal.id } });
  const weightOf = (amount: string) => ({ weight: formatWeight(amount, proposal) });
  return (
    <PagedList of={voters} keyOf={({ userId }) => userId} empty={<p class="quiet">{text("voters.nobody")}</p>}>
      {({ userId, ownWeight, receivedWeight }) => (
        <p class="card row">
          <PersonById id={userId} />
          <span class="quiet small">
            {text("weight", weightOf(ownWeight))}
            {receivedWeight !== "0" && ` · ${text("voters.received", weightOf(receivedWeight))}`}
          </span>
        </p>
      )}
    </PagedList>
  );
}
