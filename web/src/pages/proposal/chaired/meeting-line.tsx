import "../../chunks/subject";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Badge } from "../../../components/text/badge";
import { PersonById } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import { NotInNotice } from "../../meeting/core/item-marks";
import { MarkedChanges } from "../../meeting/core/marked-changes";
import { baseTextOf, subjectOf } from "../../meeting/core/subjects";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** Leads from a vote to its meeting, and says what is special about the vote. */
export default function MeetingLine({ part }: { part: Schemas["MeetingPart"] }) {
  const { meetingId, itemId, amendmentId, kind, inNotice, heldAt, excluded } = part;
  const meeting = useGet("/api/v1/meetings/{id}", { path: { id: meetingId } }).data;
  const subject = meeting && subjectOf(meeting, amendmentId ?? itemId);
  return (
    <div class="card stack">
      <p class="row">
        <a href={`/m/${meetingId}`} dir="auto">
          {meeting?.details.title ?? text("title")}
        </a>
        {subject && text(amendmentId ? "amendment.of" : "item", { number: subject.number })}
        {kind !== "FIRST" && <Badge tone="info">{text(`kind.${kind}`)}</Badge>}
        {!inNotice && <NotInNotice />}
        {heldAt && <Badge tone="accent">{text("afterwards")}</Badge>}
      </p>
      {subject?.amendment && (
        <MarkedChanges before={baseTextOf(subject.item, subject.amendment)} after={subject.text} />
      )}
      {excluded.length > 0 && (
        <p class="row small">
          {text("excluded.list")}
          {excluded.map((id) => (
            <PersonById key={id} id={id} />
          ))}
        </p>
      )}
    </div>
  );
}
