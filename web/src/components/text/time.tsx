// Components that show absolute and relative times.
import { useEffect, useState } from "preact/hooks";
import {
  formatClock,
  formatDate,
  formatRelative,
  formatTime,
  formatZone,
  isSameTime,
  localZone,
  millisUntilRelativeChange,
} from "../../i18n/dates";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

/** A moment in the space's time zone, with the user's own time beside it where clocks differ. */
export function Time({ at, zone }: { at: string; zone?: string | null }) {
  const date = new Date(at);
  const own = localZone();
  if (!zone || isSameTime(date, zone, own)) {
    return <time dateTime={at}>{formatTime(date)}</time>;
  }
  const isSameDay = formatDate(date, zone) === formatDate(date, own);
  return (
    <time dateTime={at}>
      {formatTime(date, zone)} {formatZone(zone, date)}
      <span class="quiet"> · {text("your-time", { time: isSameDay ? formatClock(date) : formatTime(date) })}</span>
    </time>
  );
}

/** A relative time ("in 3 hours") that updates while it is shown. The exact time is in the tooltip. */
export function RelativeTime({ at }: { at: string }) {
  const date = new Date(at);
  const now = useNow(at);
  // Set on hover, because a phone takes 100 ms to format its first date.
  const addTooltip = ({ currentTarget }: { currentTarget: HTMLElement }) => {
    currentTarget.title = formatTime(date);
  };
  return (
    <time dateTime={at} onPointerEnter={addTooltip}>
      {date <= now && now.getTime() - date.getTime() < 60_000 ? text("just-now") : formatRelative(date, now)}
    </time>
  );
}

/** The current time, updated whenever the relative time of `at` may read differently. */
export function useNow(at: string): Date {
  const [now, setNow] = useState(() => new Date());
  useEffect(() => {
    const timer = setTimeout(() => setNow(new Date()), millisUntilRelativeChange(new Date(at), now));
    return () => clearTimeout(timer);
  }, [at, now]);
  return now;
}
