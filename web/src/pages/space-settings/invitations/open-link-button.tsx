import { api } from "../../../api/client";
import { ChoiceGroup } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { toast } from "../../../components/overlay/toast";
import { formatDuration } from "../../../i18n/durations";
import { messages } from "../../../i18n/messages";
import { INVITATION_DEFAULTS } from "../managed-space";

const text = messages<typeof import("../../../i18n/manage-invitations.en.json")>("manage-invitations");
const DAYS = [7, 30, 90];
const DAY_SECONDS = 86_400;

/** A button and dialog that create an open invitation link, by which anyone can join. */
export function OpenLinkButton({ slug, onCreated }: { slug: string; onCreated(): void }) {
  const createLink = async ({ days }: FormValues) => {
    const body = { ...INVITATION_DEFAULTS, openLink: true, validDays: Number(days) };
    await api.post("/api/v1/spaces/{idOrSlug}/invitations", { path: { idOrSlug: slug }, body });
    toast(text("link.made"));
    onCreated();
  };
  return (
    <FormButton kind="" label={text("link.make")} title={text("link")} onSubmit={createLink}>
      <p>{text("link.how")}</p>
      <ChoiceGroup
        name="days"
        label={text("link.days")}
        value={["30"]}
        options={DAYS.map((days) => ({ value: String(days), label: formatDuration(days * DAY_SECONDS) }))}
      />
    </FormButton>
  );
}
