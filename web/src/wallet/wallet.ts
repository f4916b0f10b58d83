// Connects a wallet. A refusal or failure rejects with a `WalletError`.

import { usesWallet } from "../api/account/session";
import { isAddress } from "../i18n/names";
import { deviceStorage } from "../storage";
import { Store } from "../store";
import { type InstalledWallet, installedWallets } from "./discovery";
import { type Provider, request, WalletError } from "./provider";
import { chooseWallet, offerWalletApps } from "./questions";
import { isInSafe } from "./safe/frame";

export interface Wallet {
  /** In lower case. */
  address: string;
  provider: Provider;
}

/** Storage key for the id of the wallet that was connected last. */
const WALLET_KEY = "wallet";

/** Follows the account that is selected in the wallet. */
export const connectedWallet = new Store<Wallet | null>(null);

let stopFollowing = () => {};

function follow({ provider }: InstalledWallet, accounts: unknown): Wallet | null {
  const select = (list: unknown) => {
    const address: unknown = Array.isArray(list) && list[0];
    const next = isAddress(address) ? { address: address.toLowerCase(), provider } : null;
    if (next?.address !== connectedWallet.value?.address || provider !== connectedWallet.value?.provider) {
      connectedWallet.set(next);
    }
  };
  stopFollowing();
  provider.on?.("accountsChanged", select);
  stopFollowing = () => provider.removeListener?.("accountsChanged", select);
  select(accounts);
  usesWallet.set(true);
  return connectedWallet.value;
}

/** Restores the connection of an earlier visit, without a prompt. Null if there was none, or the wallet is locked. */
export async function reconnect(): Promise<Wallet | null> {
  const known = installedWallets().find(({ id }) => isInSafe || id === deviceStorage.getItem(WALLET_KEY));
  return known ? follow(known, await request(known.provider, "eth_accounts").catch(() => [])) : null;
}

/** Returns the wallet's selected account. If none is connected, asks the user to choose a wallet and allow access. */
export async function connect(): Promise<Wallet> {
  const known = await reconnect();
  if (known) {
    return known;
  }
  const installed = installedWallets();
  if (installed.length === 0) {
    await offerWalletApps();
    throw new WalletError("no-wallet");
  }
  const chosen = installed.length === 1 ? installed[0] : await chooseWallet(installed);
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
