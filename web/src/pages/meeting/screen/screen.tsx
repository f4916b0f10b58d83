import { useEffect } from "preact/hooks";
import { messages } from "../../../i18n/messages";
import type { PageProps } from "../../../shell/router";
import { AttendanceBar } from "../core/attendance-bar";
import { NotInNotice, OutcomeBadge } from "../core/item-marks";
import { MeetingFrame } from "../core/meeting-frame";
import { preloadCode } from "../core/preload";
import { SubjectHeading, SubjectText } from "../core/subject-view";
import { numberOf, proposalOf, subjectOf } from "../core/subjects";
import type { LiveMeeting } from "../core/use-meeting";
import { VoteProgress } from "../core/vote-progress";
import { VoteResult } from "../core/vote-result";
import { FittedText, useProjector } from "./projector";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** The page for the wall: text, countdown, turnout, quorum and result. It has no controls and no running tally. */
export default function ScreenPage({ params: { id = "" } }: PageProps) {
  return (
    <MeetingFrame id={id} page="screen">
      {(live) => <Screen live={live} />}
    </MeetingFrame>
  );
}

function Screen({ live }: { live: LiveMeeting }) {
  const { meeting, floor } = live;
  const isOn = floor?.state === "NOTICED";
  const subject = isOn ? subjectOf(meeting, floor.subjectId) : null;
  const vote = (subject && floor?.vote) ?? null;
  const proposal = vote && proposalOf(meeting, vote);
  useProjector();
  useEffect(() => preloadCode(meeting), [meeting]);
  return (
    <>
      <FittedText>
        {subject === null ? <ScreenAgenda live={live} /> : <SubjectHeading subject={subject} vote={vote} />}
        {vote?.phase === "CLOSED" ? (
          <VoteResult key={vote.proposalId} id={vote.proposalId} known={proposal} />
        ) : (
          subject && (!vote || proposal) && <SubjectText subject={subject} wording={proposal} />
        )}
      </FittedText>
      {vote && <VoteProgress vote={vote} />}
      {isOn && <AttendanceBar live={live} />}
    </>
  );
}

function ScreenAgenda({ live: { meeting, floor } }: { live: LiveMeeting }) {
  const state = floor?.state ?? "NOTICED";
  return (
    <>
      <h2>{text(state === "NOTICED" ? "tab.member" : state === "CANCELED" ? "called-off" : "over")}</h2>
      <ol class={meeting.items.length > 10 ? "screen-agenda long" : "screen-agenda"}>
        {meeting.items.map((item) => {
          const last = floor?.votes.findLast(({ itemId, amendmentId }) => itemId === item.id && amendmentId === null);
          return (
            <li key={item.id}>
              {numberOf(meeting, item)}. <bdi>{item.text.title}</bdi> {!item.inNotice && <NotInNotice />}{" "}
              {last && <OutcomeBadge vote={last} system={item.voting?.system} />}
            </li>
          );
        })}
      </ol>
    </>
  );
}
