import type { Problem } from "../../../api/problem";
import { Button } from "../../../components/form/button";
import { Notice } from "../../../components/page/notice";
import { useDescribeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { useStore } from "../../../store";
import { subjectOf } from "../core/subject/subjects";
import type { LiveMeeting } from "../core/use-meeting";
import type { MeetingMember } from "../member/meeting-member";
import { parseSlot } from "./slots";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

interface Props {
  live: LiveMeeting;
  member: MeetingMember;
}

/** Says which ballots were refused or have not arrived yet, whatever item the meeting has reached. */
export function OutboxNotice({ live: { meeting, floor }, member: { outbox, holds } }: Props) {
  const states = useStore(outbox.ballots);
  const describeError = useDescribeError();
  const reasonOf = (problem: Problem) => text.find(`refused.${problem.code}`) ?? describeError(problem);
  const refused = Object.entries(states).flatMap(([slot, { refusal, stored, hasNoVote }]) => {
    if (!refusal) {
      return [];
    }
    const { voteId, giverId } = parseSlot(slot);
    const vote = floor?.votes.find(({ proposalId }) => proposalId === voteId);
    const number = subjectOf(meeting, vote?.itemId)?.number ?? "";
    const name = holds.find(({ id }) => id === giverId)?.name ?? text("proxy.others", { count: 1 });
    const what = giverId
      ? text("refused.for", { number, name })
      : text(stored ? "refused.change" : "refused", { number });
    return { slot, what, why: giverId && hasNoVote ? text("giver.voted") : reasonOf(refusal) };
  });
  const dismiss = () => {
    for (const { slot } of refused) {
      outbox.dismiss(slot);
    }
  };
  return (
    <div class="outbox-notice" role="alert">
      {refused.length > 0 ? (
        <Notice tone="danger" remedy={<Button kind="small" label={text("ok")} onClick={dismiss} />}>
          {refused.map(({ slot, what, why }) => (
            <p key={slot}>
              <strong>{what}</strong> {why}
            </p>
          ))}
        </Notice>
      ) : (
        Object.values(states).some(({ isDelayed }) => isDelayed) && (
          <Notice icon="offline">{text("ballot.retrying")}</Notice>
        )
      )}
    </div>
  );
}
