import { signInWithWallet } from "../../wallet/sign-in";
import { connect, disconnect } from "../../wallet/wallet";

/** Connects a wallet, and signs in with it. */
export async function signIn(chainId: number): Promise<void> {
  try {
    await signInWithWallet(await connect(), chainId);
  } catch (failure) {
    // Disconnects, so that the next attempt offers all installed wallets again.
    disconnect();
    throw failure;
  }
}
