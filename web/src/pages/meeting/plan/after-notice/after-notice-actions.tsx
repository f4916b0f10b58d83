import "../../../chunks/plan";
import type { ComponentChildren } from "preact";
import { api } from "../../../../api/client";
import { ActionButton } from "../../../../components/form/action-button";
import { Button } from "../../../../components/form/button";
import { confirm } from "../../../../components/overlay/dialog";
import { Notice } from "../../../../components/page/notice";
import { Time } from "../../../../components/text/time";
import { messages } from "../../../../i18n/messages";
import { navigate } from "../../../../shell/router";
import { WithSpaceFacts } from "../../agenda/with-space-facts";
import { serverNow } from "../../core/clock";
import type { LiveMeeting } from "../../core/use-meeting";
import { CopyButton, CopyDialog, RehearseButton } from "../copy-buttons";
import { isChangeable, isRehearsal, undecidedMotions } from "../plan-facts";
import { CallOffButton, ExtendButton, PostponeButton } from "./date-buttons";
import { OfficersForm } from "./officers-form";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");
const meetingText = messages<typeof import("../../../../i18n/meeting.en.json")>("meeting");

interface Props {
  live: LiveMeeting;
  onEdit(): void;
}

/** The actions on a meeting whose notice was sent. Each is shown only while the server allows it. */
export default function AfterNoticeActions(props: Props) {
  const { meeting, offices } = props.live;
  const { state } = meeting;
  const isOver = state === "FINISHED" || state === "CANCELED";
  const mayChange = offices.isChair || offices.isAdmin;
  return (
    <WithSpaceFacts spaceId={meeting.spaceId}>
      {() => (
        <div class="stack officers">
          {isOver ? (
            <Notice>{meetingText(state === "FINISHED" ? "over" : "called-off")}</Notice>
          ) : (
            !mayChange && <Notice icon="lock">{text("chair-or-admins")}</Notice>
          )}
          <Actions {...props} />
          {!isOver && mayChange && <OfficersForm live={props.live} />}
        </div>
      )}
    </WithSpaceFacts>
  );
}

function Actions({ live, onEdit }: Props) {
  const { meeting, floor, offices } = live;
  const { state, details } = meeting;
  const { isChair, isSecretary, isAdmin } = offices;
  const isPostal = details.form === "POSTAL";
  const isReal = !isRehearsal(meeting);
  const canChange = (isChair || isAdmin) && isChangeable(meeting, serverNow());
  const undecided = isAdmin ? undecidedMotions(meeting, serverNow()) : [];
  return (
    <ul class="roll">
      {!isReal && (
        <Action hint={text("rehearsal.hint")}>
          {(isChair || isSecretary || isAdmin) && <DeleteRehearsal live={live} />}
        </Action>
      )}
      {canChange ? (
        <Action hint={text(isPostal ? "correct.postal" : "correct.hint")}>
          <Button label={text("correct")} onClick={onEdit} />
        </Action>
      ) : (
        state === "NOTICED" && !isPostal && (isChair || isAdmin) && <Action hint={text("correct.late")}>{null}</Action>
      )}
      {canChange && !isPostal && (
        <Action hint={text.with("postpone.hint", { time: <Time at={details.startsAt} /> })}>
          <PostponeButton live={live} />
        </Action>
      )}
      {isPostal && state === "NOTICED" && (
        <Action hint={meetingText.with("until", { time: <Time at={details.endsAt} /> })}>
          {isChair && floor?.votes.some(({ phase }) => phase === "ACTIVE") && <ExtendButton live={live} />}
        </Action>
      )}
      {isReal && state === "NOTICED" && (isChair || isSecretary || isAdmin) && (
        <Action hint={text("rehearse.hint")}>
          <RehearseButton live={live} />
        </Action>
      )}
      {undecided.length > 0 && (
        <Action hint={text("second.hint", { number: undecided.length })}>
          <CopyDialog live={live} kind="SECOND_MEETING" items={undecided} />
        </Action>
      )}
      {isReal && isAdmin && (
        <Action hint={text("copy.hint")}>
          <CopyButton live={live} />
        </Action>
      )}
      {isReal && canChange && (
        <Action hint={text("call-off.hint")}>
          <CallOffButton live={live} />
        </Action>
      )}
    </ul>
  );
}

function Action({ hint, children }: { hint: ComponentChildren; children: ComponentChildren }) {
  return (
    <li>
      <p>{hint}</p>
      {children}
    </li>
  );
}

function DeleteRehearsal({ live: { meeting, space } }: Pick<Props, "live">) {
  const remove = async () => {
    const label = text("rehearsal.delete");
    if (await confirm({ title: label, body: text("rehearsal.delete.hint"), action: label, isDangerous: true })) {
      await api.delete("/api/v1/meetings/{id}", { path: { id: meeting.id } });
      await navigate(`/s/${space?.slug}/meetings`, { replace: true });
    }
  };
  return (
    <ActionButton kind="danger" onPress={remove}>
      {text("rehearsal.delete")}
    </ActionButton>
  );
}
