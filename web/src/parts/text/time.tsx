import { useEffect, useState } from "preact/hooks";
import {
  formatClock,
  formatDate,
  formatRelative,
  formatTime,
  formatZone,
  isSameTime,
  nextChange,
  ownZone,
} from "../../words/dates";
import { words } from "../../words/words";

const text = words<typeof import("../../words/common.en.json")>("common");

/** A moment in the space's time zone, with the reader's own time beside it where clocks differ. */
export function Time({ at, zone }: { at: string; zone?: string | null }) {
  const date = new Date(at);
  const own = ownZone();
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

/** "in 3 hours", kept true while it is shown. The exact moment is in the tooltip. */
export function RelativeTime({ at }: { at: string }) {
  const date = new Date(at);
  const now = useNow(at);
  // Only when people point at it: a phone takes a tenth of a second to write its first date.
  const addTooltip = ({ currentTarget }: { currentTarget: HTMLElement }) => {
    currentTarget.title = formatTime(date);
  };
  return (
    <time dateTime={at} onPointerEnter={addTooltip}>
      {formatRelative(date, now)}
    </time>
  );
}

/** The time of now, new whenever the distance to `at` reads differently. */
export function useNow(at: string): Date {
  const [now, setNow] = useState(() => new Date());
  useEffect(() => {
    const timer = setTimeout(() => setNow(new Date()), nextChange(new Date(at), now));
    return () => clearTimeout(timer);
  }, [at, now]);
  return now;
}
