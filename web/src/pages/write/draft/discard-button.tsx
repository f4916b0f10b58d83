import { ActionButton } from "../../../components/form/action-button";
import { confirm } from "../../../components/overlay/dialog";
import { toast } from "../../../components/overlay/toast";
import { messages } from "../../../i18n/messages";
import { navigate } from "../../../shell/router";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

/** Deletes a draft after asking for confirmation. */
export function DiscardButton({ onDiscard }: { onDiscard(): Promise<void> }) {
  const discard = async () => {
    if (await confirm({ title: text("discard.title"), action: text("discard"), isDangerous: true })) {
      await onDiscard();
      toast(text("discarded"));
      await navigate("/write", { replace: true });
    }
  };
  return (
    <ActionButton kind="danger" onPress={discard}>
      {text("discard")}
    </ActionButton>
  );
}
