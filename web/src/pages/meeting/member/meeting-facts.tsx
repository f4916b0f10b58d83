import { api } from "../../../api/client";
import { saveFile } from "../../../components/file/save-file";
import { ActionButton } from "../../../components/form/action-button";
import { ButtonLink } from "../../../components/form/button";
import { Notice } from "../../../components/page/notice";
import { Icon } from "../../../components/picture/icon";
import { Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import { useVoter } from "../../proposal/vote/voter-context";
import { serverNow } from "../core/clock";
import { ItemText } from "../core/subject/item-text";
import type { Meeting } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { Corrections } from "./corrections";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** When and where a meeting is held, or that it is over. */
export function MeetingFacts({ live: { meeting }, state }: { live: LiveMeeting; state: Meeting["state"] }) {
  const { id, details, cancelReason } = meeting;
  const { form, startsAt, endsAt, place, joining, convener, message } = details;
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
    const mayCheck =
      meeting.origin?.kind !== "REHEARSAL" && (!voter.hasOnlyLink || voter.space?.visibility !== "PRIVATE");
    const records = state === "FINISHED" && (
      <>
        <ButtonLink kind="primary" label={text("to-minutes")} href={`/m/${id}/minutes`} />
        {mayCheck && <ButtonLink label={text("check")} href={`/verify?meeting=${id}`} />}
      </>
    );
    return (
      <Notice icon="check" remedy={records}>
        {text(state === "FINISHED" ? "finished" : "over")}
      </Notice>
    );
  }
  const isAhead = Date.parse(startsAt) > serverNow();
  const saveEntry = async () => saveFile(await api.file("/api/v1/meetings/{id}/calendar", { path: { id } }));
  return (
    <div class="stack tight">
      <Corrections meeting={meeting} />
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
      {convener && <p>{text.with("convener", { name: <bdi>{convener}</bdi> })}</p>}
      {message && (
        <p class="changes" dir="auto">
          {message}
        </p>
      )}
      {isAhead && (
        <ActionButton kind="small" onPress={saveEntry}>
          {text("calendar")}
        </ActionButton>
      )}
    </div>
  );
}
