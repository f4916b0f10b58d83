import { useSignInOffers } from "../../../shell/sign-in/use-sign-in-offers";
import { WalletButtons } from "../../../shell/sign-in/wallet-buttons";

/** Offers sign-up with a wallet instead of the form. The first sign-in creates the account. */
export default function WalletOffer() {
  const offers = useSignInOffers();
  return offers?.oidc?.wallets ? (
    <div class="other-ways">
      <WalletButtons {...offers} />
    </div>
  ) : null;
}
