import type { Problem } from "../../../api/problem";
import { Notice } from "../../../components/page/notice";
import { useDescribeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { useStore } from "../../../store";
import { subjectOf } from "../core/subjects";
import type { LiveMeeting } from "../core/use-meeting";
import type { Outbox } from "./outbox";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** Says which ballots were refused or have not arrived yet, whatever item the meeting has reached. */
export function OutboxNotice({ live: { meeting, floor }, outbox }: { live: LiveMeeting; outbox: Outbox }) {
  const states = useStore(outbox.ballots);
  const describeError = useDescribeError();
  const reasonOf = (problem: Problem) => text.find(`refused.${problem.code}`) ?? describeError(problem);
  const refused = (floor?.votes ?? []).flatMap(({ proposalId, itemId }) => {
    const { refusal, stored } = states[proposalId] ?? {};
    return refusal ? { proposalId, refusal, stored, number: subjectOf(meeting, itemId)?.number ?? "" } : [];
  });
  const dismiss = () => {
    for (const { proposalId } of refused) {
      outbox.dismiss(proposalId);
    }
  };
  return (
    <div class="outbox-notice" role="alert">
      {refused.length > 0 ? (
        <Notice
          tone="danger"
          remedy={
            <button type="button" class="button small" onClick={dismiss}>
              {text("ok")}
            </button>
          }
        >
          {refused.map(({ proposalId, refusal, stored, number }) => (
            <p key={proposalId}>
              <strong>{text(stored ? "refused.change" : "refused", { number })}</strong> {reasonOf(refusal)}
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
