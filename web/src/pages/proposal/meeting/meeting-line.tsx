import "../../chunks/hall";
import "../../chunks/subject";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Badge } from "../../../components/text/badge";
import { PersonById } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import { canManage } from "../../../rules/roles";
import { isCancelable } from "../../meeting/chair/order";
import RehearsalBanner from "../../meeting/core/rehearsal-banner";
import { NotInNotice } from "../../meeting/core/subject/item-badges";
import { baseTextOf, repeatOf, subjectOf } from "../../meeting/core/subject/subjects";
import { WordingDiff } from "../../meeting/core/subject/wording-diff";
import { CancelVoteButton } from "../../meeting/core/vote/cancel-vote-button";
import type { Viewer } from "../stop-actions";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");
const officersText = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

interface Props {
  proposal: Schemas["Proposal"];
  part: Schemas["MeetingPart"];
  viewer: Viewer;
  /** Whether the sidebar already has a button to cancel the vote. */
  hasCancelButton: boolean;
  onChange(): void;
}

/** Shows a vote's meeting and item, with badges such as "second round", its excluded members, and a cancel button. */
export default function MeetingLine({ proposal, part, viewer, hasCancelButton, onChange }: Props) {
  const { meetingId, itemId, amendmentId, kind, inNotice, heldAt, excluded } = part;
  const meeting = useGet("/api/v1/meetings/{id}", { path: { id: meetingId } }).data;
  const subject = meeting && subjectOf(meeting, amendmentId ?? itemId);
  const repeatVote = subject && repeatOf(proposal.id, subject);
  // A vote that waits for paper ballots is TALLYING here.
  const mayCancel =
    (viewer.id === meeting?.officers.chairId || canManage(viewer.role)) &&
    isCancelable(proposal.state, !!(proposal.rules?.secret || proposal.rules?.paper)) &&
    !hasCancelButton;
  return (
    <div class="card stack">
      {part.rehearsal && <RehearsalBanner realId={meeting?.origin?.meetingId} />}
      <p class="row">
        <a href={`/m/${meetingId}`} dir="auto">
          {meeting?.details.title ?? text("title")}
        </a>
        {subject && text(amendmentId ? "amendment.of" : "item", { number: subject.number })}
        {kind !== "FIRST" && <Badge tone="info">{text(`kind.${kind}`)}</Badge>}
        {!inNotice && <NotInNotice />}
        {heldAt && <Badge tone="accent">{text("afterwards")}</Badge>}
      </p>
      {repeatVote && (
        <p class="row">
          <strong>{officersText("repeated")}</strong>
          <a href={`/p/${repeatVote.proposalId}`}>{officersText("repeated.open")}</a>
        </p>
      )}
      {subject?.amendment && <WordingDiff before={baseTextOf(subject.item, subject.amendment)} after={subject.text} />}
      {excluded.length > 0 && (
        <p class="row small">
          {text("excluded.list")}
          {excluded.map((id) => (
            <PersonById key={id} id={id} />
          ))}
        </p>
      )}
      {mayCancel && <CancelVoteButton meetingId={meetingId} proposalId={proposal.id} onCanceled={onChange} />}
    </div>
  );
}
