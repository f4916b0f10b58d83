import { useState } from "preact/hooks";
import { usePerson } from "../../../api/lookups";
import type { Schemas } from "../../../api/types";
import { Button } from "../../../components/form/button";
import { PeopleTable, PersonRow } from "../../../components/list/people-table";
import { Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";
import { MemberLink } from "../../space/member-link";
import { ScopeName } from "../scope";

const text = messages<typeof import("../../../i18n/delegation.en.json")>("delegation");
const PAGE_SIZE = 10;

type Edge = Schemas["DelegatedPowerEdge"];

/** Lists the members who have delegated to the user. The API returns at most 500. */
export function ReceivedDelegations({ space, from }: { space: Schemas["Space"]; from: readonly Edge[] }) {
  const [shown, setShown] = useState(PAGE_SIZE);
  if (from.length === 0) {
    return null;
  }
  return (
    <Section title={text("received")}>
      <PeopleTable columns={[text("what-for"), text("received.weight")]}>
        {from.slice(0, shown).map((edge) => (
          <Delegator
            key={edge.userId + edge.scope.kind + (edge.scope.topic ?? edge.scope.proposalId ?? "")}
            edge={edge}
            space={space}
          />
        ))}
      </PeopleTable>
      {from.length > shown && (
        <Button kind="more" label={text("received.more")} onClick={() => setShown(shown + 5 * PAGE_SIZE)} />
      )}
    </Section>
  );
}

function Delegator({ edge, space }: { edge: Edge; space: Schemas["Space"] }) {
  const person = usePerson(edge.userId);
  return (
    <PersonRow
      person={<MemberLink id={edge.userId} of={person} space={space.slug} />}
      cells={[<ScopeName key="scope" of={edge.scope} />, BigInt(edge.amount) > 0n && formatWeight(edge.amount, space)]}
    />
  );
}
