import { useList } from "../../../../api/queries";
import { PagedList } from "../../../../components/list/paged-list";
import { PeopleTable, PersonRow } from "../../../../components/list/people-table";
import { Person } from "../../../../components/picture/avatar";
import { PersonById } from "../../../../connected/person";
import { messages } from "../../../../i18n/messages";
import { formatWeight } from "../../../../i18n/weights";
import type { VoteProps } from "../../kind/vote-kind";

const text = messages<typeof import("../../../../i18n/vote.en.json")>("vote");

/** Lists who was entitled to vote, with the weights from the start of the vote. */
export default function VoterList({ proposal, kind }: VoteProps) {
  const voters = useList("/api/v1/proposals/{id}/electorate/voters", { path: { id: proposal.id } });
  const weightOf = (own: string, received: string) =>
    formatWeight(own, proposal) +
    (received === "0" ? "" : ` ${text(kind.texts.receivedWeight, { weight: formatWeight(received, proposal) })}`);
  return (
    <PagedList
      of={voters}
      keyOf={({ userId }) => userId}
      empty={null}
      frame={(rows) => <PeopleTable columns={[text("weight")]}>{rows}</PeopleTable>}
    >
      {({ userId, address, ownWeight, receivedWeight, invited, name }) => (
        <PersonRow
          person={
            invited ? (
              <Person id={userId} name={name ? text("voters.invited", { name }) : text("voters.invitee")} />
            ) : (
              <PersonById id={userId} address={address} />
            )
          }
          cells={[weightOf(ownWeight, receivedWeight)]}
        />
      )}
    </PagedList>
  );
}
