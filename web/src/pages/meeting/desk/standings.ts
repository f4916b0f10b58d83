// Derives from the desk's state what its list says about each member. The totals come from the server.

import type { Schemas } from "../../../api/types";

export type Desk = Schemas["Desk"];
type DeskProxy = Desk["proxies"][number];

/** An officer confirms only entries that are on the screen. */
export const MAX_TO_CONFIRM = 50;

export const WHEREABOUTS = ["present", "represented", "absent"] as const;

export interface Standing {
  where: (typeof WHEREABOUTS)[number];
  given: DeskProxy | undefined;
  /** The givers of the confirmed proxies that the member holds. */
  holds: readonly string[];
  /** Whether an entry about the member waits for a second officer. */
  waits: boolean;
}

/** A member is represented only by a confirmed proxy whose holder is in. */
export function standingsOf({ present, proxies, corrections }: Desk): (id: string) => Standing {
  const waiting = new Set(
    [...proxies.filter(({ confirmed }) => !confirmed), ...corrections].map(({ memberId }) => memberId),
  );
  const there = new Set(present);
  const given = new Map(proxies.map((proxy) => [proxy.memberId, proxy]));
  const held = new Map<string, string[]>();
  const represented = new Set<string>();
  for (const { memberId, holderId } of proxies.filter(({ confirmed }) => confirmed)) {
    held.set(holderId, [...(held.get(holderId) ?? []), memberId]);
    if (there.has(holderId)) {
      represented.add(memberId);
    }
  }
  return (id) => ({
    where: there.has(id) ? "present" : represented.has(id) ? "represented" : "absent",
    given: given.get(id),
    holds: held.get(id) ?? [],
    waits: waiting.has(id),
  });
}

/** The waiting proxies that another officer has entered. */
export function confirmableBy(officerId: string | undefined, { proxies }: Desk): DeskProxy[] {
  return proxies.filter(({ confirmed, enteredBy }) => !confirmed && enteredBy !== officerId);
}

/** Responses can arrive out of order, so this keeps the desk state with the longer journal. */
export function newerDesk(old: Desk | null, next: Desk): Desk {
  return old && old.journal > next.journal ? old : next;
}
