import { api } from "../api/client";
import { FormButton } from "../parts/form/form-button";
import { toast } from "../parts/window/toast";
import { words } from "../words/words";
import { NewPassword } from "./new-password";
import { recently } from "./recently";

const text = words<typeof import("../words/account.en.json")>("account");

/** Lets a person without a password choose one. The page must have a `PasswordAgain`. */
export function FirstPassword({ onDone }: { onDone(): void }) {
  const send = async ({ newPassword = "" }) => {
    if (await recently(() => api.post("/api/v1/auth/password", { body: { newPassword } }))) {
      toast(text("password.saved"));
      onDone();
    }
  };
  return (
    <FormButton
      label={text("password.choose")}
      title={text("password.choose")}
      action={text("password.save")}
      onSend={send}
    >
      <NewPassword name="newPassword" label={text("password.new")} />
    </FormButton>
  );
}
