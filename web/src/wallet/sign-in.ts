import { startSession } from "../api/account/session";
import { api } from "../api/client";
import { language } from "../i18n/language";
import { WalletError } from "./provider";
import { isInSafe, requestPartitionedCookies } from "./safe/frame";
import { signMessage } from "./signing";
import type { Wallet } from "./wallet";

const TIME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ";
const LAST_LINES = new RegExp(`\nNonce: [\\da-f]{8,256}\nIssued At: ${TIME}\nExpiration Time: ${TIME}$`);

/** Signs in by EIP-4361, to the account that the wallet's address has on the chain `chainId`. */
export async function signInWithWallet(wallet: Wallet, chainId: number): Promise<void> {
  if (isInSafe && !requestPartitionedCookies()) {
    throw new WalletError("wallet-no-cookies");
  }
  const challenge = await api.post("/api/v1/auth/wallet/challenge", { body: { chainId, address: wallet.address } });
  const message = signInText(wallet.address, chainId, `${challenge.data.message}`);
  const signature = await signMessage(wallet, chainId, message);
  startSession((await api.post("/api/v1/auth/wallet", { body: { message, signature, locale: language() } })).data);
}

/**
 * Rebuilds the sign-in message and throws if the platform's differs: any other text could sign in to another site, or
 * approve an order. The platform chooses only the nonce, the times and the address's checksum case.
 */
function signInText(address: string, chainId: number, offered: string): string {
  const { origin } = location;
  const checksummed = offered.split("\n")[1];
  const text = [
    `${origin.replace(/^https:\/\//, "")} wants you to sign in with your Ethereum account:`,
    checksummed,
    "",
    "Signing in is free and sends no transaction.",
    "",
    `URI: ${origin}`,
    "Version: 1",
    `Chain ID: ${chainId}${LAST_LINES.exec(offered)?.[0]}`,
  ].join("\n");
  if (
    text !== offered ||
    checksummed?.toLowerCase() !== address ||
    !Number.isSafeInteger(chainId) ||
    !LAST_LINES.test(text)
  ) {
    throw new WalletError("wallet-other-message");
  }
  return text;
}
