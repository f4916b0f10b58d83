import { useSignInOffers } from "../../../shell/sign-in/use-sign-in-offers";
import { WalletButtons } from "../../../shell/sign-in/wallet-buttons";

/** Offers a wallet in place of the form. Its first sign-in creates the account. */
export default function WalletOffer() {
  const offers = useSignInOffers();
  return offers?.oidc?.wallets ? (
    <div class="other-ways">
      <WalletButtons {...offers} />
    </div>
  ) : null;
}
