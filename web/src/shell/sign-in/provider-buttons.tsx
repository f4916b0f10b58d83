import { goToProvider } from "../../api/account/oidc";
import { useGet } from "../../api/queries";
import { ActionButton } from "../../components/form/action-button";
import { lazy } from "../../components/loading/lazy";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/sign-in.en.json")>("sign-in");

const WalletButtons = lazy(() => import("./wallet-buttons"), ["sign-in"], null, "at-once");

/** The buttons that sign in with the OpenID Connect provider and with a wallet, if the platform offers that. */
export function ProviderButtons() {
  const { data } = useGet("/api/v1/auth/oidc");
  return (
    <>
      {data?.offered && (
        <ActionButton kind="wide" onPress={goToProvider}>
          {text("provider", { name: data.name ?? "" })}
        </ActionButton>
      )}
      {data?.wallets && <WalletButtons />}
    </>
  );
}
