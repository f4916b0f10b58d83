// Connects a wallet, and lets it sign and send. A refusal or failure rejects with a `WalletError`.
import { api } from "../api/client";
import { toHex } from "../crypto/sha256";
import { isAddress } from "../i18n/names";
import { deviceStorage } from "../storage";
import { Store } from "../store";
import { type InstalledWallet, installedWallets } from "./discovery";
import { type Provider, request, requestHex, WalletError } from "./provider";

export interface Wallet {
  /** In lower case. */
  address: string;
  provider: Provider;
}

/** Storage key for the id of the wallet that was connected last. */
const WALLET_KEY = "wallet";
/** The start of the code that EIP-7702 gives to an ordinary key, whose signature holds on every chain. */
const KEY_WITH_CODE = "0xef0100";

/** Follows the account that is selected in the wallet. */
export const connectedWallet = new Store<Wallet | null>(null);

let stopFollowing = () => {};

function follow({ provider }: InstalledWallet, accounts: unknown): Wallet | null {
  const select = (list: unknown) => {
    const address: unknown = Array.isArray(list) && list[0];
    connectedWallet.set(isAddress(address) ? { address: address.toLowerCase(), provider } : null);
  };
  stopFollowing();
  provider.on?.("accountsChanged", select);
  stopFollowing = () => provider.removeListener?.("accountsChanged", select);
  select(accounts);
  return connectedWallet.value;
}

/** Takes up the connection of an earlier visit, without a prompt. Null if there was none, or the wallet is locked. */
export async function reconnect(): Promise<Wallet | null> {
  const known = installedWallets().find(({ id }) => id === deviceStorage.getItem(WALLET_KEY));
  return known ? follow(known, await request(known.provider, "eth_accounts").catch(() => [])) : null;
}

/** The wallet's selected account. Unless it is connected, the person chooses among several wallets and allows it. */
export async function connect(): Promise<Wallet> {
  const known = await reconnect();
  if (known) {
    return known;
  }
  const installed = installedWallets();
  if (installed.length === 0) {
    throw new WalletError("no-wallet");
  }
  const chosen = installed.length === 1 ? installed[0] : await (await import("./questions")).chooseWallet(installed);
  const wallet = chosen && follow(chosen, await request(chosen.provider, "eth_requestAccounts"));
  if (!wallet) {
    throw new WalletError("wallet-declined");
  }
  deviceStorage.setItem(WALLET_KEY, chosen.id);
  return wallet;
}

/** Forgets the wallet, so that the next `connect` asks again. */
export function disconnect(): void {
  stopFollowing();
  deviceStorage.removeItem(WALLET_KEY);
  connectedWallet.set(null);
}

/** The chain that is selected in the wallet. */
export async function currentChain({ provider }: Wallet): Promise<number> {
  return Number(await request(provider, "eth_chainId"));
}

/** Signs a text (EIP-191) that will be checked on the chain `chainId`. */
export async function signMessage(wallet: Wallet, chainId: number, message: string): Promise<string> {
  await requireChainOfContract(wallet, chainId);
  return requestHex(wallet.provider, "personal_sign", [
    `0x${toHex(new TextEncoder().encode(message))}`,
    wallet.address,
  ]);
}

/** Signs typed data (EIP-712) that will be checked on the chain `chainId`. */
export async function signTypedData(wallet: Wallet, chainId: number, typedData: object): Promise<string> {
  await requireChainOfContract(wallet, chainId);
  return requestHex(wallet.provider, "eth_signTypedData_v4", [wallet.address, JSON.stringify(typedData)]);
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

/** A key signs alike on every chain. A contract's signature holds on one, which its owners must know before they sign. */
async function requireChainOfContract(wallet: Wallet, chainId: number): Promise<void> {
  if ((await currentChain(wallet)) === chainId) {
    return;
  }
  // A wallet whose node is down can still sign.
  const code = await requestHex(wallet.provider, "eth_getCode", [wallet.address, "latest"]).catch(() => "0x");
  if (code === "0x" || code.toLowerCase().startsWith(KEY_WITH_CODE)) {
    return;
  }
  const [{ confirmChain }, { data }] = await Promise.all([import("./questions"), api.get("/api/v1/chains")]);
  if (!(await confirmChain(data.items.find(({ id }) => id === chainId)?.name ?? `${chainId}`))) {
    throw new WalletError("wallet-wrong-chain");
  }
  await switchChain(wallet, chainId);
}

async function switchChain(wallet: Wallet, chainId: number): Promise<void> {
  if ((await currentChain(wallet)) !== chainId) {
    await request(wallet.provider, "wallet_switchEthereumChain", [{ chainId: hex(chainId) }], "wallet-wrong-chain");
    // On another chain, the same address can be another contract.
    if ((await currentChain(wallet)) !== chainId) {
      throw new WalletError("wallet-wrong-chain");
    }
  }
}

const hex = (number: number) => `0x${number.toString(16)}`;
