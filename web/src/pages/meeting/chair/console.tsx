import "../../chunks/hall";
import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { Button, ButtonLink } from "../../../components/form/button";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Dialog } from "../../../components/overlay/dialog";
import { Disclosure } from "../../../components/page/disclosure";
import { Notice } from "../../../components/page/notice";
import { Badge } from "../../../components/text/badge";
import { messages } from "../../../i18n/messages";
import { AttendanceBar } from "../core/attendance-bar";
import { ItemOutcome, NotInNotice } from "../core/subject/item-badges";
import { itemNumberOf, subjectOf } from "../core/subject/subjects";
import type { Floor, Meeting } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { type OfficerProps, WithRegister } from "../register/with-register";
import { AmendmentList } from "./amendment-list";
import { ChairSubjectCard } from "./chair-subject-card";
import { isRunning, isUndecided, lastVoteOn, nextItem } from "./order";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

const AddItem = lazy(() => import("./add-item"), ["meeting-plan", "write"], <Skeleton rows={2} />, "at-once");

/** The chair's controls: the current item with its buttons, and the agenda. The secretary can use some too. */
export default function ChairConsole({ live }: { live: LiveMeeting }) {
  const { meeting, floor, offices } = live;
  if (floor === null || meeting.details.form === "POSTAL" || !["NOTICED", "ENDED"].includes(floor.state)) {
    return <Notice>{text("chair.idle")}</Notice>;
  }
  if (!offices.isChair && !offices.isSecretary) {
    return <Notice icon="lock">{text("chair.only")}</Notice>;
  }
  return <WithRegister live={live}>{(register) => <Controls {...{ live, register, floor }} />}</WithRegister>;
}

function Controls({ live, register, floor }: OfficerProps & { floor: Floor }) {
  const { meeting } = live;
  const { id } = meeting;
  const [isAdding, setAdding] = useState(false);
  const subject = subjectOf(meeting, floor.subjectId);
  const next = nextItem(meeting, subject);
  const isVoting = floor.votes.some(isRunning);
  const call = async (subjectId: string) => {
    live.applyFloor((await api.put("/api/v1/meetings/{id}/floor/item", { path: { id }, body: { subjectId } })).data);
    scrollTo(0, 0);
  };
  const onItemAdded = (changed: Meeting) => {
    live.apply(changed);
    setAdding(false);
  };
  const resume = async () =>
    live.applyFloor((await api.delete("/api/v1/meetings/{id}/floor/end", { path: { id } })).data);
  const nextButtonStyle = subject?.voting && !floor.vote ? "" : "primary";
  return (
    <>
      {floor.state === "ENDED" && (
        <Notice
          remedy={
            <ActionButton kind="small" onPress={resume}>
              {text("resume")}
            </ActionButton>
          }
        >
          {meetingText("over")}
        </Notice>
      )}
      <AttendanceBar live={live} />
      {/* The row keeps its place, so that a second tap on "Next item" never lands on "Open". */}
      <div class="row">
        {isVoting ? (
          <Button label={text("next-item")} disabled />
        ) : next ? (
          <ActionButton kind={nextButtonStyle} onPress={() => call(next.id)}>
            {text(subject?.amendment ? "back-to-item" : "next-item")}
          </ActionButton>
        ) : (
          <ButtonLink kind={nextButtonStyle} label={text("to-minutes")} href={`/m/${id}/minutes`} />
        )}
        <Button label={text("add-item")} onClick={() => setAdding(true)} />
      </div>
      <div class="console">
        {subject && <ChairSubjectCard key={subject.item.id} {...{ live, register, floor, subject, call }} />}
        <section class="stack tight">
          <h2>{meetingText("tab.member")}</h2>
          <ol class="roll">
            {meeting.items.map((item) => {
              const vote = lastVoteOn(item.id, floor);
              const isCurrent = item.id === subject?.item.id;
              return (
                <li key={item.id} aria-current={isCurrent ? "step" : undefined}>
                  <div>
                    {itemNumberOf(meeting, item)}. <bdi>{item.text.title}</bdi> {!item.inNotice && <NotInNotice />}{" "}
                    {item.amendments.some(isUndecided) && <Badge tone="info">{meetingText("amendment")}</Badge>}
                    <ItemOutcome item={item} floor={floor} />
                  </div>
                  {!isCurrent && (!isVoting || floor.votes.some((one) => isRunning(one) && one === vote)) && (
                    <ActionButton
                      kind="small"
                      ariaLabel={text("for-person", { action: text("call"), name: item.text.title })}
                      onPress={() => call(item.id)}
                    >
                      {text("call")}
                    </ActionButton>
                  )}
                </li>
              );
            })}
          </ol>
          {meeting.items.map(
            (item) =>
              item.id !== subject?.item.id &&
              item.amendments.some(isUndecided) && (
                <Disclosure key={item.id} title={meetingText("amendment.of", { number: itemNumberOf(meeting, item) })}>
                  {() => <AmendmentList {...{ live, register, item }} />}
                </Disclosure>
              ),
          )}
        </section>
      </div>
      {isAdding && (
        <Dialog title={text("add-item")} onClose={() => setAdding(false)}>
          <p>{text("add-item.hint")}</p>
          <AddItem meeting={meeting} onAdded={onItemAdded} />
        </Dialog>
      )}
    </>
  );
}
