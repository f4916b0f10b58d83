// Components that show a person by id, and load the name themselves.

import { usePerson } from "../api/lookups";
import { Person } from "../components/picture/avatar";
import { shortAddress } from "../i18n/names";

/** Avatar and name. The holder of a token is named by its `address`, since most holders have no account. */
export function PersonById({ id, address }: { id: string; address?: string | null | undefined }) {
  const person = usePerson(address ? null : id);
  return <Person id={id} name={address ?? person?.displayName ?? null} picture={person?.avatar} />;
}

/** Only the name, for use in a sentence. */
export function PersonName({ id }: { id: string }) {
  return <bdi>{shortAddress(usePerson(id)?.displayName ?? "…")}</bdi>;
}
