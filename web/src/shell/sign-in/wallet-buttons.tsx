import { useGet } from "../../api/queries";
import { ActionButton } from "../../components/form/action-button";
import { Await } from "../../components/loading/await";
import { messages } from "../../i18n/messages";
import { signInWithWallet } from "../../wallet/sign-in";
import { connect, disconnect } from "../../wallet/wallet";

const text = messages<typeof import("../../i18n/sign-in.en.json")>("sign-in");

/** A button to sign in for each chain, because an address has another account on each. */
export default function WalletButtons() {
  const chains = useGet("/api/v1/chains");
  return (
    <Await of={chains} fallback={null}>
      {({ items }) =>
        items.map(({ id, name }) => (
          <ActionButton key={id} kind="wide" onPress={() => signIn(id)}>
            {items.length === 1 ? text("wallet") : text("wallet.on", { chain: name })}
          </ActionButton>
        ))
      }
    </Await>
  );
}

async function signIn(chainId: number): Promise<void> {
  try {
    await signInWithWallet(await connect(), chainId);
  } catch (failure) {
    // The next try offers the other installed wallets again.
    disconnect();
    throw failure;
  }
}
