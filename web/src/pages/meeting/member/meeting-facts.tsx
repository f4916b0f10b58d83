import { api } from "../../../api/client";
import { saveFile } from "../../../components/file/save-file";
import { ActionButton } from "../../../components/form/action-button";
import { Notice } from "../../../components/page/notice";
import { Icon } from "../../../components/picture/icon";
import { Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import { useVoter } from "../../proposal/vote/voter-context";
import { serverNow } from "../core/clock";
import { ItemText } from "../core/item-text";
import type { Meeting } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** When and where a meeting is held, or that it is over. */
export function MeetingFacts({ live: { meeting }, state }: { live: LiveMeeting; state: Meeting["state"] }) {
  const { id, details, cancelReason } = meeting;
  const { form, startsAt, endsAt, place, joining } = details;
  const voter = useVoter();
  if (state === "CANCELED") {
    return (
      <Notice icon="close">
        <p>{text("called-off")}</p>
        <blockquote dir="auto">{cancelReason}</blockquote>
      </Notice>
    );
  }
  if (state !== "NOTICED") {
    const records = state === "FINISHED" && (!voter.hasOnlyLink || voter.space?.visibility !== "PRIVATE") && (
      <>
        {voter.id !== null && !voter.hasOnlyLink && (
          <a class="button small" href={`/m/${id}/minutes`}>
            {text("tab.minutes")}
          </a>
        )}
        <a class="button small" href={`/verify?meeting=${id}`}>
          {text("check")}
        </a>
      </>
    );
    return (
      <Notice icon="check" remedy={records}>
        {text("over")}
      </Notice>
    );
  }
  const isAhead = Date.parse(startsAt) > serverNow();
  const saveEntry = async () => saveFile(await api.file("/api/v1/meetings/{id}/calendar", { path: { id } }));
  return (
    <div class="stack tight">
      <ul class="facts-list">
        {(form !== "POSTAL" || isAhead) && (
          <li>
            <Icon name="calendar" />
            <Time at={startsAt} />
          </li>
        )}
        {form === "POSTAL" && (
          <li>
            <Icon name="clock" />
            <span>{text.with("until", { time: <Time at={endsAt} /> })}</span>
          </li>
        )}
        {place && (
          <li>
            <Icon name="people" />
            <span dir="auto">{place}</span>
          </li>
        )}
        {joining && (
          <li>
            <Icon name="globe" />
            <ItemText of={{ body: joining }} />
          </li>
        )}
      </ul>
      {isAhead && (
        <ActionButton kind="small" onPress={saveEntry}>
          {text("calendar")}
        </ActionButton>
      )}
    </div>
  );
}
