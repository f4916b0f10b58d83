// Rules for the time of a check-in: its default, its earliest value, and when it is suspiciously early.
import type { Meeting } from "../core/types";

const MINUTE_MS = 60_000;

/** A check-in this long before the start is probably a mistake. */
const LONG_BEFORE_MS = 180 * MINUTE_MS;

type Timed = Pick<Meeting, "details" | "steps" | "origin">;

export const isRehearsal = ({ origin }: Pick<Meeting, "origin">) => origin?.kind === "REHEARSAL";

export function isLongBeforeStart(meeting: Timed, now: number): boolean {
  return !isRehearsal(meeting) && Date.parse(meeting.details.startsAt) - now > LONG_BEFORE_MS;
}

/** The earliest valid check-in time: when the notice or the last postponement was sent. */
function earliestCheckInTime({ steps, details }: Timed): string {
  const moves = steps.filter(({ kind, correction }) => kind === "NOTICE" || correction?.parts.includes("START"));
  return moves.at(-1)?.at ?? details.startsAt;
}

/** The default time of a backdated entry: the meeting's start, clamped to the period that the server accepts. */
export function defaultBackdatedTime(meeting: Timed, now: number): Date {
  return new Date(
    Math.max(Math.min(Date.parse(meeting.details.startsAt), now), Date.parse(earliestCheckInTime(meeting))),
  );
}

/** The field has no seconds, so a time less than a minute too early is rounded up to the earliest one. */
export function acceptedTime(meeting: Timed, typed: string): string {
  const earliest = earliestCheckInTime(meeting);
  const tooEarlyByMs = Date.parse(earliest) - Date.parse(typed);
  return tooEarlyByMs >= 0 && tooEarlyByMs < MINUTE_MS ? earliest : typed;
}
