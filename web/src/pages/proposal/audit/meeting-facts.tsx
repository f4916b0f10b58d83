import type { MeetingVote } from "../../../audit/verify/attendance";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

/** The parts of a meeting's vote that rest on its officers, as the log has them. */
export function MeetingFacts({ vote: { shown, records, onPaper, excluded, notes } }: { vote: MeetingVote }) {
  const facts = [
    ...(onPaper > 0n
      ? [
          text("meeting.paper", {
            weight: formatWeight(onPaper, records.scale),
            all: formatWeight(shown.result.cast.weight, records.scale),
          }),
        ]
      : []),
    ...(excluded.length > 0 ? [text("meeting.excluded", { number: excluded.length })] : []),
    ...[...notes].map((note) => text(`note.${note}`)),
  ];
  return facts.length > 0 ? <p>{facts.join(" ")}</p> : null;
}
