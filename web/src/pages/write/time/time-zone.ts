// Converts between instants and the values of `datetime-local` inputs in a given time zone.
import { intlFormatter } from "../../../i18n/intl-cache";

/** The local time in `zone`: "2026-12-24T18:00". */
export function toZonedInput(at: Date, zone: string): string {
  const options = { year: "numeric", month: "2-digit", day: "2-digit", hour: "2-digit", minute: "2-digit" } as const;
  const parts = intlFormatter(
    "DateTimeFormat",
    { ...options, hourCycle: "h23", timeZone: zone },
    "en-GB",
  ).formatToParts(at);
  const of = (type: Intl.DateTimeFormatPartTypes) => parts.find((part) => part.type === type)?.value ?? "00";
  return `${of("year").padStart(4, "0")}-${of("month")}-${of("day")}T${of("hour")}:${of("minute")}`;
}

/** Parses a local time in `zone`. If it occurs twice because clocks go back, returns the first instant. */
export function fromZonedInput(text: string, zone: string): Date {
  const shown = Date.parse(`${text}:00Z`);
  const offset = (at: number) => Date.parse(`${toZonedInput(new Date(at), zone)}:00Z`) - at;
  // Try the UTC offsets of a day earlier and a day later, and keep those that give this local time.
  const guesses = [shown - offset(shown - 86_400_000), shown - offset(shown + 86_400_000)];
  const right = guesses.filter((guess) => toZonedInput(new Date(guess), zone) === text);
  return new Date(right.length > 0 ? Math.min(...right) : Math.max(...guesses));
}

/** The API's format for instants, without milliseconds. */
export function toInstant(at: Date): string {
  return at.toISOString().replace(/\.\d+Z$/, "Z");
}
