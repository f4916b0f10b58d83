import "../../chunks/hall";
import { useEffect } from "preact/hooks";
import { QrCode } from "../../../components/picture/qr-code";
import { messages } from "../../../i18n/messages";
import { AttendanceBar } from "../core/attendance-bar";
import { ItemOutcome, NotInNotice } from "../core/subject/item-badges";
import { SubjectTextOrResult } from "../core/subject/subject-text-or-result";
import { SubjectHeading } from "../core/subject/subject-view";
import { itemNumberOf, subjectOf } from "../core/subject/subjects";
import type { LiveMeeting } from "../core/use-meeting";
import { NonVotingAttendeesNote } from "../core/vote/non-voting-attendees-note";
import { preloadVotingCode } from "../core/vote/preload";
import { VoteProgress } from "../core/vote/vote-progress";
import { FittedText, useProjector } from "./projector";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** The projector's view: text, countdown, turnout, quorum and result. It has no controls and no live tally. */
export default function ProjectorView({ live }: { live: LiveMeeting }) {
  const { meeting, floor } = live;
  const isOn = floor?.state === "NOTICED";
  const subject = isOn ? subjectOf(meeting, floor.subjectId) : null;
  const vote = (subject && floor?.vote) ?? null;
  const isOpen = vote?.phase === "ACTIVE";
  useProjector();
  useEffect(() => preloadVotingCode(meeting), [meeting]);
  return (
    <>
      <div class="wall">
        <div class="wall-subject">
          <FittedText>
            {subject === null ? (
              <ProjectorAgenda live={live} />
            ) : (
              <>
                <SubjectHeading subject={subject} vote={vote} />
                <SubjectTextOrResult {...{ meeting, subject, vote }} />
              </>
            )}
          </FittedText>
          {vote && <VoteProgress vote={vote} />}
          {isOn && <NonVotingAttendeesNote floor={floor} />}
        </div>
        {isOn && (isOpen || subject === null) && <JoinInstructions id={meeting.id} isOpen={isOpen} />}
      </div>
      {isOn && <AttendanceBar live={live} />}
    </>
  );
}

/** Shows attendees the QR code and URLs to join by phone. The home page links signed-in members to the meeting. */
function JoinInstructions({ id, isOpen }: { id: string; isOpen: boolean }) {
  const address = (path: string) => <strong dir="ltr">{location.host + path}</strong>;
  return (
    <div class={isOpen ? "wall-way-in open" : "wall-way-in"}>
      <h2>{text(isOpen ? "wall.vote" : "wall.join")}</h2>
      <QrCode value={`${location.origin}/m/${id}`} label={text("wall.qr")} />
      <p>{text.with("wall.mail", { address: address("") })}</p>
      <p>{text.with("wall.letter", { address: address("/code") })}</p>
    </div>
  );
}

function ProjectorAgenda({ live: { meeting, floor } }: { live: LiveMeeting }) {
  const state = floor?.state ?? "NOTICED";
  return (
    <>
      <h2>{meetingText(state === "NOTICED" ? "tab.member" : state === "CANCELED" ? "called-off" : "over")}</h2>
      <ol class={meeting.items.length > 10 ? "screen-agenda long" : "screen-agenda"}>
        {meeting.items.map((item) => (
          <li key={item.id}>
            {itemNumberOf(meeting, item)}. <bdi>{item.text.title}</bdi> {!item.inNotice && <NotInNotice />}{" "}
            <ItemOutcome item={item} floor={floor} />
          </li>
        ))}
      </ol>
    </>
  );
}
