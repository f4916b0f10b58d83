import { api } from "../../api/client";
import type { Schemas } from "../../api/types";
import { ActionButton } from "../../components/form/action-button";
import { Field } from "../../components/form/field";
import { FormButton } from "../../components/form/form-button";
import { confirm } from "../../components/overlay/dialog";
import { toast } from "../../components/overlay/toast";
import { formatTime, formatZone, localZone } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import { fromZonedInput, toInstant, toZonedInput } from "../write/time/time-zone";

const text = messages<typeof import("../../i18n/meeting.en.json")>("meeting");

const DAY_MS = 86_400_000;

interface Props {
  proposal: Schemas["Proposal"];
  zone: string | null | undefined;
  onMoved(endsAt: string): void;
}

/** Closes or extends a single vote whose rules let the chair end it. */
export default function EndButtons({ proposal: { id, endsAt }, zone: spaceZone, onMoved }: Props) {
  const zone = spaceZone ?? localZone();
  const close = async () => {
    if (await confirm({ title: text("close"), body: text("close.hint"), action: text("close"), isDangerous: true })) {
      onMoved((await api.post("/api/v1/proposals/{id}/close", { path: { id }, body: {} })).data.endsAt);
      toast(text("closing"));
    }
  };
  const extend = async ({ endsAt: typed = "" }) => {
    const body = { endsAt: toInstant(fromZonedInput(typed, zone)) };
    const { data } = await api.post("/api/v1/proposals/{id}/extension", { path: { id }, body });
    onMoved(data.endsAt);
    toast(text("until", { time: formatTime(new Date(data.endsAt), zone) }));
  };
  return (
    <div class="row">
      <ActionButton kind="small" onPress={close}>
        {text("close")}
      </ActionButton>
      <FormButton label={text("extend")} title={text("extend")} onSubmit={extend}>
        <Field
          name="endsAt"
          type="datetime-local"
          label={text("extend.end")}
          hint={formatZone(zone)}
          defaultValue={toZonedInput(new Date(Date.parse(endsAt) + DAY_MS), zone)}
          required
        />
      </FormButton>
    </div>
  );
}
