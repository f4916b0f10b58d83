import { ProgressBar } from "../../../components/picture/progress-bar";
import { Badge } from "../../../components/text/badge";
import { messages } from "../../../i18n/messages";
import { formatAmount, formatWeight, unitWeight } from "../../../i18n/weights";
import type { LiveMeeting } from "./use-meeting";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");
const officersText = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** The people and weight that are present or represented, and the quorum. The server counts them for all pages. */
export function AttendanceBar({ live }: { live: Pick<LiveMeeting, "floor"> }) {
  const attendance = live.floor?.attendance;
  if (!attendance) {
    return null;
  }
  const { people, members, weight, totalWeight, quorumReached, quorum } = attendance;
  const unit = unitWeight(attendance);
  const isOneEach = BigInt(weight) === BigInt(people) * unit && BigInt(totalWeight) === BigInt(members) * unit;
  // Hide "quorum reached" if the current vote missed its quorum: enough were present, but too few voted.
  const isContradicted = quorumReached && live.floor?.vote?.outcome === "NO_QUORUM";
  const sentence = text("attendance", { people, members });
  return (
    <div class="attendance-bar stack tight">
      <p class="row">
        <span>{sentence}</span>
        {!isOneEach && (
          <span>
            {text("attendance.weight", {
              weight: formatAmount(weight, attendance),
              all: formatWeight(totalWeight, attendance),
            })}
          </span>
        )}
        {quorumReached !== null && !isContradicted && (
          <Badge tone={quorumReached ? "good" : "danger"}>{text(quorumReached ? "quorum" : "no-quorum")}</Badge>
        )}
        {quorum && !isContradicted && (
          <span class="quiet">
            {officersText(`quorum.${quorum.measure}`, {
              least: formatWeight(quorum.least, quorum.measure === "WEIGHT" ? attendance : {}),
            })}
          </span>
        )}
      </p>
      <ProgressBar label={sentence} part={BigInt(people)} whole={BigInt(members)} tone="quiet" />
    </div>
  );
}
