import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import { ActionButton } from "../../../components/form/action-button";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Disclosure } from "../../../components/page/disclosure";
import { messages } from "../../../i18n/messages";
import { useSecondsLeft } from "../core/clock";
import type { FloorVote } from "../core/types";
import { inRegisterOrder } from "../register/register-order";
import { ShortList } from "../register/short-list";
import { useReloadOnChange } from "../register/use-reload-on-change";
import { MemberName, type OfficerProps } from "../register/with-register";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

const LAST_CALL_SECONDS = 30;

type Props = OfficerProps & { vote: FloorVote };

/** The buttons that end an open vote or keep it open, and the members who have not voted. */
export function RunningVote({ live, register, vote }: Props) {
  const path = { id: vote.proposalId };
  const hasPaper = live.meeting.details.paper;
  const close = (body: { paper: boolean; seconds?: number }) =>
    api.post("/api/v1/proposals/{id}/close", { path, body });
  const isNearEnd = useSecondsLeft(vote.endsAt) < 600;
  return (
    <>
      {live.offices.isChair && (
        <div class="row">
          <ActionButton kind="primary" onPress={() => close({ paper: false })}>
            {text("close")}
          </ActionButton>
          {hasPaper && <ActionButton onPress={() => close({ paper: true })}>{text("close.paper")}</ActionButton>}
          {/* A countdown waives nothing: the chair can still do without the sheet afterwards. */}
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
      {vote.voted < vote.of && (
        <Disclosure title={text("missing")}>{() => <MissingVoters {...{ live, register, vote }} />}</Disclosure>
      )}
    </>
  );
}

function MissingVoters({ live, register, vote }: Props) {
  const missing = useGet("/api/v1/meetings/{id}/floor/missing", { path: { id: live.meeting.id } });
  useReloadOnChange(`${vote.voted}/${vote.of}`, missing.reload);
  return (
    <Await of={missing} fallback={<Skeleton rows={1} />}>
      {({ memberIds }) => (
        <ShortList of={inRegisterOrder(memberIds, register)}>
          {(id) => (
            <li key={id}>
              <MemberName id={id} register={register} />
            </li>
          )}
        </ShortList>
      )}
    </Await>
  );
}
