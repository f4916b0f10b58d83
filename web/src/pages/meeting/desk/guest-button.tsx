import { api } from "../../../api/client";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import { Field } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { messages } from "../../../i18n/messages";
import type { LiveMeeting } from "../core/use-meeting";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** Adds an outsider as a member without weight, so that they can hold proxies. */
export function AddGuestButton({ live, onAdded }: { live: LiveMeeting; onAdded(name: string): void }) {
  const keyOf = useIdempotencyKey();
  const add = async ({ name = "" }: FormValues) => {
    await api.post("/api/v1/spaces/{idOrSlug}/addressless-members", {
      path: { idOrSlug: live.meeting.spaceId },
      body: { name, weight: "0" },
      key: keyOf(name),
    });
    onAdded(name);
  };
  return (
    <FormButton label={text("guest")} title={text("guest")} action={text("save")} onSubmit={add}>
      <Field name="name" label={text("name")} hint={text("guest.hint")} required />
    </FormButton>
  );
}
