import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import { ActionButton } from "../../../components/form/action-button";
import { Button } from "../../../components/form/button";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Dialog } from "../../../components/overlay/dialog";
import { Disclosure } from "../../../components/page/disclosure";
import type { Rules } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { useSecondsLeft } from "../core/clock";
import type { FloorVote } from "../core/types";
import { CancelVoteButton } from "../core/vote/cancel-vote-button";
import { inRegisterOrder } from "../register/register-order";
import { ShowMoreList } from "../register/show-more-list";
import { useReloadOnChange } from "../register/use-reload-on-change";
import { MemberName, type OfficerProps } from "../register/with-register";
import { closingWarnings } from "./vote-warnings";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

const LAST_CALL_SECONDS = 30;

type Props = OfficerProps & { vote: FloorVote; rules: Rules };

/** The buttons that end an open vote or keep it open, and the members who have not voted. */
export function RunningVoteControls(props: Props) {
  const { live, vote, rules } = props;
  const [pendingClose, setPendingClose] = useState<{ paper: boolean } | null>(null);
  const path = { id: vote.proposalId };
  const hasPaper = live.meeting.details.paper;
  const close = async (body: { paper: boolean; seconds?: number }) => {
    await api.post("/api/v1/proposals/{id}/close", { path, body });
    setPendingClose(null);
  };
  const closeOrAsk = async (paper: boolean) =>
    closingWarnings(vote, rules, paper).length > 0 ? setPendingClose({ paper }) : close({ paper });
  const isNearEnd = useSecondsLeft(vote.endsAt) < 600;
  return (
    <>
      {live.offices.isChair && (
        <div class="row">
          <ActionButton kind="primary" onPress={() => closeOrAsk(false)}>
            {text("close")}
          </ActionButton>
          {hasPaper && <ActionButton onPress={() => closeOrAsk(true)}>{text("close.paper")}</ActionButton>}
          {/* After a countdown, the vote still waits for its paper ballots. The chair can skip them later. */}
          <ActionButton onPress={() => close({ paper: vote.paper, seconds: LAST_CALL_SECONDS })}>
            {text("close.soon")}
          </ActionButton>
          {(vote.closing || isNearEnd) && (
            <ActionButton onPress={() => api.post("/api/v1/proposals/{id}/extension", { path, body: {} })}>
              {text("keep-open")}
            </ActionButton>
          )}
        </div>
      )}
      {vote.closing && hasPaper && <p class="quiet">{text(vote.paper ? "close.with-paper" : "close.without-paper")}</p>}
      {vote.voted < vote.of && <Disclosure title={text("missing")}>{() => <MissingVoters {...props} />}</Disclosure>}
      {pendingClose && (
        <CloseVoteDialog {...props} {...pendingClose} close={close} onClose={() => setPendingClose(null)} />
      )}
    </>
  );
}

interface CloseVoteDialogProps extends Props {
  /** Whether tellers count paper ballots after the close. */
  paper: boolean;
  close(body: { paper: boolean }): Promise<unknown>;
  onClose(): void;
}

/** Asks the chair to confirm a close, and shows the warnings. Updates as ballots arrive. */
function CloseVoteDialog({ live, vote, rules, paper, close, onClose }: CloseVoteDialogProps) {
  const warnings = closingWarnings(vote, rules, paper);
  const offersPaper = live.meeting.details.paper && !paper && vote.voted < vote.of;
  const sentences = {
    "no-ballots": text("doubt.no-ballots"),
    missing: text("doubt.missing", { count: vote.of - vote.voted }),
    turnout: text("doubt.turnout"),
    "few-online": text("few-online", { least: Number(rules.leastBallots) }),
  };
  return (
    <Dialog title={text("close.question")} onClose={onClose}>
      <p>
        {warnings.map((one) => sentences[one]).join(" ") || meetingText("turnout", { voted: vote.voted, of: vote.of })}
        {offersPaper && ` ${text("doubt.paper")}`}
      </p>
      <div class="row end">
        <Button label={text("close.wait")} onClick={onClose} />
        {warnings.includes("no-ballots") && (
          <CancelVoteButton
            kind=""
            meetingId={live.meeting.id}
            proposalId={vote.proposalId}
            onCanceled={live.applyFloor}
          />
        )}
        <ActionButton kind={warnings.length > 0 ? "" : "primary"} onPress={() => close({ paper })}>
          {text(warnings.length > 0 ? "close.anyway" : "close")}
        </ActionButton>
        {offersPaper && (
          <ActionButton kind="primary" onPress={() => close({ paper: true })}>
            {text("close.count")}
          </ActionButton>
        )}
      </div>
    </Dialog>
  );
}

function MissingVoters({ live, register, vote }: Props) {
  const missing = useGet("/api/v1/meetings/{id}/floor/missing", { path: { id: live.meeting.id } });
  useReloadOnChange(`${vote.voted}/${vote.of}`, missing.reload);
  return (
    <Await of={missing} fallback={<Skeleton rows={1} />}>
      {({ memberIds }) => (
        <ShowMoreList of={inRegisterOrder(memberIds, register)}>
          {(id) => (
            <li key={id}>
              <MemberName id={id} register={register} />
            </li>
          )}
        </ShowMoreList>
      )}
    </Await>
  );
}
