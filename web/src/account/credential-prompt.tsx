import { useState } from "preact/hooks";
import { addPasskey } from "../api/account/passkeys";
import type { Account } from "../api/account/session";
import { hasPasskeys } from "../api/account/webauthn";
import { useGet } from "../api/queries";
import { ActionButton } from "../components/form/action-button";
import { Button } from "../components/form/button";
import { toast } from "../components/overlay/toast";
import { messages } from "../i18n/messages";
import { deviceNameOf } from "./device-name";
import { ReauthDialog, withRecentSignIn } from "./recent-sign-in";
import { RecoveryCodesDialog } from "./recovery-codes-dialog";
import { SetPasswordButton } from "./set-password-button";

const text = messages<typeof import("../i18n/account.en.json")>("account");

/** A card that offers a passkey or a password to a user who has joined without one. */
export default function CredentialPrompt({ user, onDismiss }: { user: Account; onDismiss(): void }) {
  const hasPassword = useGet("/api/v1/auth/password").data?.exists ?? false;
  const [isDismissed, setDismissed] = useState(false);
  const [codes, setCodes] = useState<readonly string[]>([]);
  const dismiss = () => {
    onDismiss();
    setDismissed(true);
  };
  const savePasskey = async () => {
    const newCodes = await withRecentSignIn(() => addPasskey(deviceNameOf(navigator.userAgent)));
    if (newCodes !== null) {
      toast(text("offer.passkey.saved"));
      setCodes(newCodes);
      dismiss();
    }
  };
  if (isDismissed || hasPassword) {
    return codes.length > 0 ? (
      <RecoveryCodesDialog codes={codes} handle={user.handle} onClose={() => setCodes([])} />
    ) : null;
  }
  return (
    <section class="card stack sign-in-offer" aria-label={text("offer")}>
      <p>
        <strong>{text("offer")}</strong>
      </p>
      <p class="quiet">{text("offer.hint")}</p>
      <div class="row">
        {hasPasskeys() && (
          <ActionButton kind="small" onPress={savePasskey}>
            {text("offer.passkey")}
          </ActionButton>
        )}
        <SetPasswordButton onDone={dismiss} />
        <Button kind="small" label={text("offer.skip")} onClick={dismiss} />
      </div>
      <ReauthDialog />
    </section>
  );
}
