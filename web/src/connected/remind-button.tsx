import { ActionButton } from "../components/form/action-button";
import { toast } from "../components/overlay/toast";
import { messages } from "../i18n/messages";

const text = messages<typeof import("../i18n/secret.en.json")>("secret");

/** A button that sends a trustee a reminder. */
export function RemindButton({ onPress }: { onPress(): Promise<unknown> }) {
  return (
    <ActionButton
      kind="small"
      onPress={() => onPress().then(() => toast(text("remind.sent")))}
      errorText={({ code }) => (code === "state-conflict" ? text("remind.soon") : null)}
    >
      {text("remind")}
    </ActionButton>
  );
}
