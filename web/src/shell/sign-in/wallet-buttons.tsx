import { ActionButton } from "../../components/form/action-button";
import { Await } from "../../components/loading/await";
import { messages } from "../../i18n/messages";
import type { SignInOffers } from "./use-sign-in-offers";

const text = messages<typeof import("../../i18n/sign-in.en.json")>("sign-in");

/** One sign-in button per chain, because a wallet address has a separate account on each chain. */
export function WalletButtons({ chains }: SignInOffers) {
  return (
    <Await of={chains} fallback={null}>
      {({ items }) =>
        items.map(({ id, name }) => (
          <ActionButton key={id} kind="wide" onPress={async () => (await import("./wallet-sign-in")).signIn(id)}>
            {items.length === 1 ? text("wallet") : text("wallet.on", { chain: name })}
          </ActionButton>
        ))
      }
    </Await>
  );
}
