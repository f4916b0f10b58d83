// The header of a meeting's printouts, and helpers that they share.
import { formatDate } from "../../../i18n/dates";
import { intlFormatter } from "../../../i18n/intl-cache";
import type { LiveMeeting } from "../core/use-meeting";

/** Formats a time with its year and zone, because a printout is read elsewhere and later. */
export function formatInFull(at: string | Date, timeZone: string): string {
  return intlFormatter("DateTimeFormat", {
    weekday: "long",
    day: "numeric",
    month: "long",
    year: "numeric",
    hour: "numeric",
    minute: "2-digit",
    timeZoneName: "short",
    timeZone,
  }).format(new Date(at));
}

export function PrintoutHeader({ live, zone, title }: { live: LiveMeeting; zone: string; title: string }) {
  const { details } = live.meeting;
  return (
    <div class="sheet-head">
      <p>
        <bdi>{live.space?.name}</bdi> · <bdi>{details.title}</bdi> ·{" "}
        {formatDate(new Date(details.form === "POSTAL" ? details.endsAt : details.startsAt), zone)}
      </p>
      <h2>{title}</h2>
    </div>
  );
}

/** Blank lines to fill in by hand, each above its label. */
export function FillInLines({ labels }: { labels: readonly string[] }) {
  return (
    <div class="write-lines">
      {labels.map((label) => (
        <span key={label}>{label}</span>
      ))}
    </div>
  );
}
