import { signInWithWallet } from "../../wallet/sign-in";
import { connect, disconnect } from "../../wallet/wallet";

/** Connects a wallet, and signs in with it. */
export async function signIn(chainId: number): Promise<void> {
  try {
    await signInWithWallet(await connect(), chainId);
  } catch (failure) {
    // The next try offers the other installed wallets again.
    disconnect();
    throw failure;
  }
}
