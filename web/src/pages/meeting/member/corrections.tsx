import { Notice } from "../../../components/page/notice";
import { Time } from "../../../components/text/time";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import type { Meeting } from "../core/types";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** Says what has changed since the notice was sent, and why. The newest correction comes first. */
export function Corrections({ meeting: { steps, details } }: { meeting: Meeting }) {
  const corrections = steps.flatMap(({ at, text: reason, correction }) =>
    correction ? { at, reason, ...correction } : [],
  );
  const noticedStart = (corrections.findLast(({ parts }) => parts.includes("START")) ?? corrections[0])?.before
    .startsAt;
  if (noticedStart === undefined) {
    return null;
  }
  const shift = Date.parse(details.startsAt) - Date.parse(noticedStart);
  return (
    <Notice>
      {shift !== 0 && (
        <p>{text.with(shift > 0 ? "postponed" : "brought-forward", { time: <Time at={noticedStart} /> })}</p>
      )}
      {corrections.reverse().map(({ at, reason, parts }) => (
        <p key={at}>
          {text("corrected", {
            date: formatDate(new Date(at)),
            parts: formatList(parts.map((part) => text(`corrected.${part}`))),
          })}{" "}
          {reason && text.with("reason", { reason: <bdi>{reason}</bdi> })}
        </p>
      ))}
    </Notice>
  );
}
