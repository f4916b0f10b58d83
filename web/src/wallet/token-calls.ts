// Calls an ERC-20 token's delegation functions (ERC-5805) through the token holder's wallet.
import type { Schemas } from "../api/types";
import { isAddress } from "../i18n/names";
import { request, WalletError } from "./provider";
import { sendTransaction, switchChain } from "./signing";
import { currentChain, type Wallet } from "./wallet";

export type Token = NonNullable<Schemas["SpaceSettings"]["token"]>;

const ZERO_ADDRESS = `0x${"0".repeat(40)}`;

/** The selectors of `delegate(address)`, `delegates(address)` and `balanceOf(address)`. */
const DELEGATE = "0x5c19a95c";
const DELEGATES = "0x587cde1e";
const BALANCE_OF = "0x70a08231";

const call = (token: Token, selector: string, address: string) => ({
  to: token.contract,
  data: selector + address.slice(2).padStart(64, "0"),
});

/** Whether weight that is delegated to this lower-case address could ever be cast. */
export function canAddressVote(token: Token, address: string): boolean {
  return ![ZERO_ADDRESS, token.contract, ...token.excluded].includes(address);
}

export const selectChain = (wallet: Wallet, token: Token) => switchChain(wallet, Number(token.chainId));

/** Whether the wallet has no weight that a delegate could cast. False if it cannot tell. */
export async function isWeightless(wallet: Wallet, token: Token): Promise<boolean> {
  const word = `${await read(wallet, token, "eth_call", [call(token, BALANCE_OF, wallet.address), "latest"])}`;
  const least = (BigInt(token.minimum) || 1n) * 10n ** (BigInt(token.decimals) - BigInt(token.weightDecimals));
  return !canAddressVote(token, wallet.address) || (/^0x[\da-f]{64}$/i.test(word) && BigInt(word) < least);
}

/** Returns the transaction's hash. */
export async function sendDelegation(wallet: Wallet, token: Token, to: string): Promise<string> {
  // A malformed address would make the call data differ from what the page shows.
  if (!isAddress(to) || !isAddress(token.contract)) {
    throw new WalletError("wallet-other-message");
  }
  return sendTransaction(wallet, Number(token.chainId), call(token, DELEGATE, to));
}

/** The wallet's delegate in the newest block, or its own address if it has none; null if the wallet cannot tell. */
export async function readDelegate(wallet: Wallet, token: Token): Promise<string | null> {
  const word = await read(wallet, token, "eth_call", [call(token, DELEGATES, wallet.address), "latest"]);
  const delegate =
    typeof word === "string" && /^0x0{24}[\da-f]{40}$/i.test(word) ? `0x${word.slice(-40).toLowerCase()}` : null;
  return delegate === ZERO_ADDRESS ? wallet.address : delegate;
}

export async function hasTransactionFailed(wallet: Wallet, token: Token, hash: string): Promise<boolean> {
  const receipt = await read(wallet, token, "eth_getTransactionReceipt", [hash]);
  return (receipt as { status?: unknown } | null)?.status === "0x0";
}

/** Null if the wallet is on another chain, or its node fails. */
function read(wallet: Wallet, token: Token, method: string, params: unknown[]): Promise<unknown> {
  return currentChain(wallet)
    .then((id) => (id === Number(token.chainId) ? request(wallet.provider, method, params) : null))
    .catch(() => null);
}
