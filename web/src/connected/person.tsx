// Components that show a person by id, and load the name themselves.

import { usePerson } from "../api/lookups";
import { Person } from "../components/picture/avatar";
import { isAddress, shortAddress } from "../i18n/names";

/** Avatar and name. A holder's `address` comes first: most have no account, and anyone can choose any name. */
export function PersonById({ id, address }: { id: string; address?: string | null | undefined }) {
  const person = usePerson(id);
  const chosen = person?.displayName ?? null;
  const name = address && chosen && !isAddress(chosen) ? `${shortAddress(address)} · ${chosen}` : (address ?? chosen);
  return <Person id={id} name={name} picture={person?.avatar} />;
}

/** Only the name, for use in a sentence. */
export function PersonName({ id }: { id: string }) {
  return <bdi>{shortAddress(usePerson(id)?.displayName ?? "…")}</bdi>;
}
