// Formats dates, times and time zones for the user's locale.
import { intlFormatter } from "./intl-cache";

const MINUTE_SECONDS = 60;
const HOUR_SECONDS = 60 * MINUTE_SECONDS;
const DAY_SECONDS = 24 * HOUR_SECONDS;
const UNITS = [
  ["year", 365 * DAY_SECONDS],
  ["month", 30 * DAY_SECONDS],
  ["day", DAY_SECONDS],
  ["hour", HOUR_SECONDS],
  ["minute", MINUTE_SECONDS],
] as const;

const zones = new Map<number, string>();

/** The browser's time zone. Cached by UTC offset, because the lookup is slow. */
export function localZone(): string {
  const offset = new Date().getTimezoneOffset();
  const zone = zones.get(offset) ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
  zones.set(offset, zone);
  return zone;
}

/** "Thu 24 Dec, 18:00", with the year if it is another one than now. */
export function formatTime(at: Date, zone = localZone(), now = new Date()): string {
  return intlFormatter("DateTimeFormat", {
    weekday: "short",
    day: "numeric",
    month: "short",
    ...(at.getFullYear() === now.getFullYear() ? {} : { year: "numeric" }),
    hour: "numeric",
    minute: "2-digit",
    timeZone: zone,
  }).format(at);
}

/** "18:00". */
export function formatClock(at: Date, zone = localZone()): string {
  return intlFormatter("DateTimeFormat", { hour: "numeric", minute: "2-digit", timeZone: zone }).format(at);
}

/** "24 December 2026". */
export function formatDate(at: Date, zone = localZone()): string {
  return intlFormatter("DateTimeFormat", { dateStyle: "long", timeZone: zone }).format(at);
}

/** "March 2026". */
export function formatMonth(at: Date): string {
  return intlFormatter("DateTimeFormat", { month: "long", year: "numeric" }).format(at);
}

/** "Berlin time". */
export function formatZone(zone: string, at = new Date()): string {
  const parts = intlFormatter("DateTimeFormat", { timeZone: zone, timeZoneName: "shortGeneric" }).formatToParts(at);
  return parts.find((part) => part.type === "timeZoneName")?.value ?? zone;
}

/** Whether clocks in the two zones show the same at that moment. */
export function isSameTime(at: Date, zone: string, other: string): boolean {
  const clock = (timeZone: string) =>
    intlFormatter("DateTimeFormat", { dateStyle: "short", timeStyle: "short", timeZone }, "en").format(at);
  return zone === other || clock(zone) === clock(other);
}

/**
 * "in 3 days", "2 hours ago": the nearest number, in the largest unit that fits twice. There are no weeks, which would hide
 * days that matter. Minutes are rounded towards now, so a vote in its last two hours never ends sooner than it says.
 */
export function formatRelative(at: Date, now = new Date()): string {
  const seconds = (at.getTime() - now.getTime()) / 1000;
  const distance = Math.abs(seconds);
  const [unit, length] = UNITS.find(([, size]) => distance >= 2 * size) ?? ["minute", MINUTE_SECONDS];
  const amount = Math.sign(seconds) * (unit === "minute" ? Math.floor : Math.round)(distance / length);
  // "In 2 days", not "the day after tomorrow": in 50 hours it can be the day after that.
  return intlFormatter("RelativeTimeFormat", { numeric: amount === 0 ? "auto" : "always" }).format(amount, unit);
}

/** How long until the relative time reads differently, in milliseconds. */
export function millisUntilRelativeChange(at: Date, now = new Date()): number {
  const distance = Math.abs(at.getTime() - now.getTime()) / 1000;
  return (
    (distance < 3 * HOUR_SECONDS
      ? MINUTE_SECONDS / 4
      : distance < 3 * DAY_SECONDS
        ? 5 * MINUTE_SECONDS
        : HOUR_SECONDS) * 1000
  );
}
