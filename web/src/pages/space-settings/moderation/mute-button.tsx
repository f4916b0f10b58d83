import { api } from "../../../api/client";
import { ChoiceGroup, TextArea } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { toast } from "../../../components/overlay/toast";
import { formatDuration } from "../../../i18n/durations";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/manage-comments.en.json")>("manage-comments");
const DAYS = [1, 7, 30];
const DAY_SECONDS = 86_400;

interface Props {
  spaceId: string;
  userId: string;
  name: string;
}

/** A button and dialog that mute a member for some days, so that they cannot comment. */
export function MuteButton({ spaceId, userId, name }: Props) {
  const mute = async ({ days, reason = "" }: FormValues) => {
    const until = new Date(Date.now() + Number(days) * DAY_SECONDS * 1000).toISOString();
    const request = { path: { userId }, query: { spaceId }, body: { until, reason } };
    await api.put("/api/v1/proposals/muted-members/{userId}", request);
    toast(text("mute.done", { name }));
  };
  return (
    <FormButton
      label={text("mute")}
      ariaLabel={text("mute.of", { name })}
      title={text("mute.title", { name })}
      action={text("mute")}
      draft={`mute/${spaceId}/${userId}`}
      isDangerous
      onSubmit={mute}
    >
      <p>{text("mute.what")}</p>
      <ChoiceGroup
        name="days"
        label={text("mute.days")}
        value={["7"]}
        options={DAYS.map((days) => ({ value: String(days), label: formatDuration(days * DAY_SECONDS) }))}
      />
      <TextArea name="reason" label={text("reason")} hint={text("reason.hint")} required maxLength={5000} />
    </FormButton>
  );
}
