// Components that show a person by id, and load the name themselves.

import { usePerson } from "../api/lookups";
import { Person } from "../components/picture/avatar";
import { shortAddress } from "../i18n/names";

/** Avatar and name. `address` is shown for a token holder without an account; a wallet account's name includes it. */
export function PersonById({ id, address }: { id: string; address?: string | null | undefined }) {
  const person = usePerson(id);
  const name = (!person?.wallet && address) || person?.displayName || null;
  return <Person id={id} name={name} picture={person?.avatar} />;
}

/** Only the name, for use in a sentence. */
export function PersonName({ id }: { id: string }) {
  return <bdi>{shortAddress(usePerson(id)?.displayName ?? "…")}</bdi>;
}
