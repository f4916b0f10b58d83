// Asks a wallet to sign messages and send transactions. Only the modules that build a message may import this;
// architecture.test.ts enforces that.

import { toHex } from "../crypto/sha256";
import { knownChain } from "./known-chains";
import { request, requestHex, WalletError } from "./provider";
import { confirmChain, confirmMissingChain } from "./questions";
import { isInSafe } from "./safe/frame";
import { currentChain, type Wallet } from "./wallet";

/** The prefix of the code that EIP-7702 attaches to an ordinary account, whose signature is valid on every chain. */
const EIP_7702_PREFIX = "0xef0100";
const KEY_SIGNATURE_LENGTH = 2 + 2 * 65;

/** Signs a text (EIP-191) that will be checked on the chain `chainId`. */
export async function signMessage(wallet: Wallet, chainId: number, message: string): Promise<string> {
  const params = [`0x${toHex(new TextEncoder().encode(message))}`, wallet.address];
  return signFor(wallet, chainId, () => requestHex(wallet.provider, "personal_sign", params));
}

/** Signs typed data (EIP-712) that will be checked on the chain `chainId`. */
export async function signTypedData(wallet: Wallet, chainId: number, typedData: object): Promise<string> {
  const params = [wallet.address, JSON.stringify(typedData)];
  return signFor(wallet, chainId, () => requestHex(wallet.provider, "eth_signTypedData_v4", params)).catch(
    (failure) => {
      // Some wallets refuse a domain without a chain.
      throw failure.code === "wallet-failed" ? new WalletError("wallet-cannot-sign") : failure;
    },
  );
}

/** Sends a call of a contract on the chain `chainId`. Returns the transaction's hash, before it is mined. */
export async function sendTransaction(
  wallet: Wallet,
  chainId: number,
  call: { to: string; data: string },
): Promise<string> {
  await switchChain(wallet, chainId);
  return requestHex(wallet.provider, "eth_sendTransaction", [{ ...call, from: wallet.address, chainId: hex(chainId) }]);
}

/** An ordinary account's signature is valid on every chain, so this asks to switch only if the wallet needs it. */
async function signFor(wallet: Wallet, chainId: number, sign: () => Promise<string>): Promise<string> {
  if ((await currentChain(wallet)) === chainId) {
    return sign();
  }
  let reason: "contract" | "refused" = "contract";
  if (!(await isContract(wallet))) {
    // Phantom refuses a sign-in that names another chain.
    const signature = await sign().catch((failure) =>
      failure.code === "wallet-failed" ? null : Promise.reject(failure),
    );
    // A longer signature is of a contract that has no code on this chain yet.
    if (signature !== null && signature.length <= KEY_SIGNATURE_LENGTH) {
      return signature;
    }
    reason = signature === null ? "refused" : "contract";
  }
  if (!(await confirmChain(chainId, reason))) {
    throw new WalletError("wallet-wrong-chain");
  }
  await switchChain(wallet, chainId);
  return sign();
}

async function isContract(wallet: Wallet): Promise<boolean> {
  // A wallet whose node is down can still sign.
  const code = await requestHex(wallet.provider, "eth_getCode", [wallet.address, "latest"]).catch(() => "0x");
  return code !== "0x" && !code.toLowerCase().startsWith(EIP_7702_PREFIX);
}

/** Selects the chain in the wallet, and offers to add it if that fails. */
export async function switchChain(wallet: Wallet, chainId: number): Promise<void> {
  const ask = (method: string, more = {}) =>
    request(wallet.provider, method, [{ chainId: hex(chainId), ...more }], "wallet-wrong-chain");
  const select = async () => (await currentChain(wallet)) === chainId || ask("wallet_switchEthereumChain");
  // Wallets disagree on the error code for an unknown chain.
  await select().catch(async (failure) => {
    const known = isInSafe ? undefined : knownChain(chainId);
    if (failure.code !== "wallet-wrong-chain" || !(await confirmMissingChain(chainId, !!known))) {
      throw failure;
    }
    if (known) {
      await ask("wallet_addEthereumChain", known);
    }
    await select();
  });
  // On another chain, the same address can be another contract.
  if ((await currentChain(wallet)) !== chainId) {
    throw new WalletError("wallet-wrong-chain");
  }
}

const hex = (number: number) => `0x${number.toString(16)}`;
