// Turns a meeting's attendance log (journal) into periods: when each member was present, or had given a proxy.
import { type JournalLine as Line, linesInForce } from "./records";

/** The log entries that begin and end a presence or a proxy. `until` is missing if it never ended. */
export interface AttendancePeriod {
  from: Line;
  until?: Line;
}

export const timeOf = ({ heldAt, at }: Line) => heldAt ?? at;
export const startOf = ({ from }: AttendancePeriod) => Date.parse(timeOf(from));
export const stopOf = ({ until }: AttendancePeriod) => (until ? Date.parse(timeOf(until)) : Number.POSITIVE_INFINITY);

/** The periods by member id. As in the tally, backdated entries apply at `heldAt`, and a check-in ends a proxy. */
export function periodsOf(journal: readonly Line[]): Map<string, AttendancePeriod[]> {
  const all = new Map<string, AttendancePeriod[]>();
  for (const line of linesInForce(journal).sort((one, other) => startOf({ from: one }) - startOf({ from: other }))) {
    const own = all.get(line.memberId) ?? [];
    const running = (kind: Line["kind"]) => own.find(({ from, until }) => from.kind === kind && !until);
    const ended = running(line.kind === "OUT" ? "IN" : "PROXY");
    if (ended) {
      ended.until = line;
    }
    if (line.kind === "PROXY" || (line.kind === "IN" && !running("IN"))) {
      all.set(line.memberId, [...own, { from: line }]);
    }
  }
  return all;
}
