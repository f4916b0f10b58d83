// Lists the members of a space who hold the most delegations.

import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Button } from "../../../components/form/button";
import { PeopleTable, PersonRow } from "../../../components/list/people-table";
import { Await } from "../../../components/loading/await";
import { Section } from "../../../components/page/page";
import { Person } from "../../../components/picture/avatar";
import { messages } from "../../../i18n/messages";
import { foldName } from "../../../i18n/names";
import { formatNumber } from "../../../i18n/numbers";
import { formatWeight } from "../../../i18n/weights";

const text = messages<typeof import("../../../i18n/members.en.json")>("members");
const INITIAL_COUNT = 5;
/** The most names that one request can look up. */
const MAX_DELEGATES = 50;

export function TopDelegates({ space, q, empty }: { space: Schemas["Space"]; q: string; empty?: ComponentChildren }) {
  const ranking = useGet("/api/v1/spaces/{idOrSlug}/delegates", {
    path: { idOrSlug: space.id },
    query: { limit: MAX_DELEGATES },
  });
  return (
    <Await of={ranking} fallback={null}>
      {({ items }) => (items.length > 0 ? <DelegateList of={items} space={space} q={q} /> : empty)}
    </Await>
  );
}

function DelegateList({ of, space, q }: { of: readonly Schemas["Delegate"][]; space: Schemas["Space"]; q: string }) {
  const people = useGet("/api/v1/users", { query: { id: of.map(({ userId }) => userId) } });
  const [isExpanded, setExpanded] = useState(false);
  const known = new Map(people.data?.items.map((person) => [person.id, person]));
  const found = of.filter(({ userId }) => {
    const person = known.get(userId);
    return !q || (person && [person.displayName, person.handle].some((name) => foldName(name).includes(foldName(q))));
  });
  if (found.length === 0) {
    return null;
  }
  return (
    <Section title={text("delegates")}>
      <PeopleTable columns={[text("delegators"), text("weight")]}>
        {found.slice(0, isExpanded ? MAX_DELEGATES : INITIAL_COUNT).map(({ userId, delegators, received }) => (
          <PersonRow
            key={userId}
            person={<DelegateLink id={userId} of={known.get(userId)} slug={space.slug} />}
            cells={[formatNumber(delegators), formatWeight(received, space)]}
          />
        ))}
      </PeopleTable>
      {found.length > INITIAL_COUNT && !isExpanded && (
        <Button kind="more" label={text("delegates.more")} onClick={() => setExpanded(true)} />
      )}
    </Section>
  );
}

function DelegateLink({ id, of, slug }: { id: string; of: Schemas["PublicAccount"] | undefined; slug: string }) {
  const person = <Person id={id} name={of?.displayName ?? null} picture={of?.avatar} />;
  return of ? <a href={`/s/${slug}/delegates/${id}`}>{person}</a> : person;
}
