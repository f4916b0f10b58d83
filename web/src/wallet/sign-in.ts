import { startSession } from "../api/account/session";
import { api } from "../api/client";
import { language } from "../i18n/language";
import { signMessage, type Wallet } from "./wallet";

/** Signs in by EIP-4361, to the account that the wallet's address has on the chain `chainId`. */
export async function signInWithWallet(wallet: Wallet, chainId: number): Promise<void> {
  const challenge = await api.post("/api/v1/auth/wallet/challenge", { body: { chainId, address: wallet.address } });
  const { message } = challenge.data;
  const signature = await signMessage(wallet, chainId, message);
  startSession((await api.post("/api/v1/auth/wallet", { body: { message, signature, locale: language() } })).data);
}
