import { goToProvider } from "../../api/account/oidc";
import { ActionButton } from "../../components/form/action-button";
import { messages } from "../../i18n/messages";
import type { SignInOffers } from "./use-sign-in-offers";
import { WalletButtons } from "./wallet-buttons";

const text = messages<typeof import("../../i18n/sign-in.en.json")>("sign-in");

/** The buttons that sign in with the OpenID Connect provider and with a wallet, if the platform offers that. */
export function ProviderButtons(offers: SignInOffers) {
  const { oidc } = offers;
  return (
    <>
      {oidc?.offered && (
        <ActionButton kind="wide" onPress={goToProvider}>
          {text("provider", { name: oidc.name ?? "" })}
        </ActionButton>
      )}
      {oidc?.wallets && <WalletButtons {...offers} />}
    </>
  );
}
