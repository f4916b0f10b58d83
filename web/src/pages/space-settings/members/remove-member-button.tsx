import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ChoiceGroup, TextArea } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/manage-members.en.json")>("manage-members");

interface Props {
  member: Schemas["Member"];
  slug: string;
  onRemoved(how: "removed" | "banned"): void;
}

/** A button and dialog that remove or ban a member, with a reason. */
export function RemoveMemberButton({ member: { userId, displayName: name, addressless }, slug, onRemoved }: Props) {
  const remove = async ({ how, reason = text("remove.reason") }: FormValues) => {
    const path = { idOrSlug: slug, userId };
    if (how === "erased") {
      await api.delete("/api/v1/spaces/{idOrSlug}/addressless-members/{userId}", { path });
    } else if (how === "banned") {
      await api.post("/api/v1/spaces/{idOrSlug}/bans", { path: { idOrSlug: slug }, body: { userId, reason } });
    } else {
      await api.delete("/api/v1/spaces/{idOrSlug}/members/{userId}", { path, body: { reason } });
    }
    onRemoved(how === "banned" ? "banned" : "removed");
  };
  return (
    <FormButton
      label={text("remove")}
      ariaLabel={text("remove.of", { name })}
      title={text("remove.title", { name })}
      action={text("remove.action")}
      draft={`remove/${slug}/${userId}`}
      isDangerous
      onSubmit={remove}
    >
      <p>{text("remove.what")}</p>
      <ChoiceGroup
        name="how"
        label={text(addressless ? "name" : "remove.how")}
        value={["removed"]}
        options={[
          { value: "removed", label: text(addressless ? "remove.keep" : "remove.removed") },
          addressless
            ? { value: "erased", label: text("remove.erase") }
            : { value: "banned", label: text("remove.banned") },
        ]}
      />
      {!addressless && (
        <TextArea name="reason" label={text("reason")} hint={text("reason.hint")} required maxLength={500} />
      )}
    </FormButton>
  );
}
