// Derives each member's attendance and proxies from the check-in desk's state. The server computes the totals.

import type { Schemas } from "../../../api/types";

export type Desk = Schemas["Desk"];
type DeskProxy = Desk["proxies"][number];

/** The most entries that are listed for confirmation at once. An officer confirms only the listed ones. */
export const MAX_TO_CONFIRM = 50;

export const PRESENCE_STATES = ["present", "represented", "absent"] as const;

export interface AttendanceStatus {
  presence: (typeof PRESENCE_STATES)[number];
  /** The proxy that the member has given. */
  given: DeskProxy | undefined;
  /** The ids of the members whom this member represents by a confirmed proxy. */
  holds: readonly string[];
  /** Whether an entry about the member needs a second officer's confirmation. */
  awaitsConfirmation: boolean;
}

/** Returns a lookup by member id. "represented" needs a confirmed proxy whose holder is present. */
export function attendanceLookup({ present, proxies, corrections }: Desk): (id: string) => AttendanceStatus {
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
    presence: there.has(id) ? "present" : represented.has(id) ? "represented" : "absent",
    given: given.get(id),
    holds: held.get(id) ?? [],
    awaitsConfirmation: waiting.has(id),
  });
}

/** The unconfirmed proxies that this officer can confirm: those that another officer entered. */
export function confirmableBy(officerId: string | undefined, { proxies }: Desk): DeskProxy[] {
  return proxies.filter(({ confirmed, enteredBy }) => !confirmed && enteredBy !== officerId);
}

/** Responses can arrive out of order, so this keeps the state with more attendance log entries (`journal`). */
export function newerDesk(old: Desk | null, next: Desk): Desk {
  return old && old.journal > next.journal ? old : next;
}
