// The rows of the printed attendance list: each member with weight and proxies.
import type { Schemas } from "../../../api/types";
import type { Person } from "./recipients";

export interface ListRow {
  person: Person;
  isPresent: boolean;
  /** The proxy that this member has given. */
  given: { name: string; confirmed: boolean } | null;
  /** The names of the members whose confirmed proxies this member holds. */
  holds: string[];
  /** The member's own weight plus that of the proxies held. */
  total: bigint;
}

export function listRows(people: readonly Person[], desk: Pick<Schemas["Desk"], "present" | "proxies">): ListRow[] {
  const present = new Set(desk.present);
  const rows = new Map(
    people.map((person): [string, ListRow] => [
      person.id,
      { person, isPresent: present.has(person.id), given: null, holds: [], total: BigInt(person.weight) },
    ]),
  );
  for (const { memberId, holderId, confirmed } of desk.proxies) {
    const [giver, holder] = [rows.get(memberId), rows.get(holderId)];
    // A confirmed proxy stays in force until its replacement is confirmed.
    if (giver && holder && !giver.given?.confirmed) {
      giver.given = { name: holder.person.name, confirmed };
      if (confirmed) {
        holder.holds.push(giver.person.name);
        holder.total += BigInt(giver.person.weight);
      }
    }
  }
  return [...rows.values()];
}
