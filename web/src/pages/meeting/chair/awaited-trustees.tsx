import { useGet } from "../../../api/queries";
import { usePolling } from "../../../components/loading/use-polling";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import type { MemberRegister } from "../register/use-register";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** Names the trustees (key holders) who have yet to decrypt a secret result, so that the chair can ask them. */
export function AwaitedTrustees({ id, register }: { id: string; register: MemberRegister }) {
  const { data, reload } = useGet("/api/v1/proposals/{id}/secret", { path: { id } });
  usePolling(reload);
  if (data?.step !== "AWAITING_TRUSTEES") {
    return null;
  }
  const names = data.trustees.filter(({ hasOpened }) => !hasOpened).map(({ userId }) => register.nameOf(userId));
  return (
    <Notice icon="lock" remedy={<a href={`/p/${id}#open-result`}>{meetingText("trustees")}</a>}>
      {text("trustees", { names: formatList(names) })}
    </Notice>
  );
}
