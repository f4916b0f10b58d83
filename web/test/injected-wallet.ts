// A wallet for browser tests, which signs by viem: `const wallet = testWallet(); open("/", { before: wallet.inject })`.
import type { Page } from "playwright-core";
import { createWalletClient, http, type LocalAccount, toHex } from "viem";
import { generatePrivateKey, mnemonicToAccount, privateKeyToAccount } from "viem/accounts";
import { anvil } from "viem/chains";

/** One of anvil's well-known accounts. */
export const anvilAccount = (addressIndex: number) => mnemonicToAccount(`${"test ".repeat(11)}junk`, { addressIndex });

export const newAccount = () => privateKeyToAccount(generatePrivateKey());

interface Options {
  account?: LocalAccount;
  /** Without a name it is only `window.ethereum`. */
  name?: string | null;
  chainId?: number;
  /** The code at its address, if it plays a contract. */
  code?: string;
  /** The node that gets its transactions. Without one they are only listed in `prompts`. */
  node?: string;
  /** Returns the result or the error of a request in which it differs from most wallets. */
  quirk?(method: string, chainId: number): object | false;
}

export function testWallet({
  account = newAccount(),
  name = "Test Wallet",
  chainId = anvil.id,
  code = "0x",
  node,
  quirk,
}: Options = {}) {
  let isConnected = false;
  let isDeclining = false;
  /** Without a node, a test sets the answers to reads of the chain here, by method. */
  const chainAnswers: Record<string, unknown> = {};
  /** The requests that a real wallet would show, each of which costs a tap. */
  const prompts: { method: string; params: unknown[] }[] = [];

  const signerOf = (address: string) => {
    if (!isConnected || address.toLowerCase() !== account.address.toLowerCase()) {
      throw new Error(`${address} is not connected`);
    }
    return account;
  };
  const read =
    (method) =>
    (...params) =>
      node ? http(node)({}).request({ method, params }) : (chainAnswers[method] ?? null);
  const silent = {
    eth_call: read("eth_call"),
    eth_getTransactionReceipt: read("eth_getTransactionReceipt"),
    eth_accounts: () => (isConnected ? [account.address] : []),
    eth_chainId: () => toHex(chainId),
    eth_getCode: () => code,
  };
  const prompted = {
    eth_requestAccounts() {
      isConnected = true;
      return [account.address];
    },
    wallet_switchEthereumChain(wanted) {
      chainId = Number(wanted.chainId);
      return null;
    },
    personal_sign: (raw, address) => signerOf(address).signMessage({ message: { raw } }),
    eth_signTypedData_v4: (address, json) => signerOf(address).signTypedData(JSON.parse(json)),
    eth_sendTransaction({ from, to, data }) {
      const sender = { account: signerOf(from), chain: { ...anvil, id: chainId } };
      return node
        ? createWalletClient({ ...sender, transport: http(node) }).sendTransaction({ to, data })
        : toHex(prompts.length, { size: 32 });
    },
  };
  const answer = async (method: string, params: unknown[]) => {
    if (method in prompted) {
      prompts.push({ method, params });
      if (isDeclining) {
        isDeclining = false;
        return { error: { code: 4001, message: "User rejected the request." } };
      }
    }
    const run = prompted[method] ?? silent[method];
    return (
      quirk?.(method, chainId) ||
      (run ? { result: await run(...params) } : { error: { code: 4200, message: "Unsupported method." } })
    );
  };

  const binding = `wallet${account.address}`;
  return {
    /** The first account's address in lower case, as the API has it. */
    address: account.address.toLowerCase(),
    chainAnswers,
    prompts,
    /** The message of the typed data that it was last asked to sign. */
    lastSigned: () =>
      JSON.parse(prompts.findLast(({ method }) => method === "eth_signTypedData_v4").params[1] as string).message,
    declineNext() {
      isDeclining = true;
    },
    async selectAccount(page: Page, other: LocalAccount) {
      account = other;
      await page.evaluate(
        ([type, address]) => dispatchEvent(new CustomEvent(type, { detail: [address] })),
        [binding, other.address],
      );
    },
    async inject(page: Page) {
      await page.exposeFunction(binding, answer);
      await page.addInitScript(install, { binding, name });
    },
  };
}

/** Runs in the page. */
function install({ binding, name }) {
  const listeners = new Set<(accounts: string[]) => void>();
  addEventListener(binding, ({ detail }: CustomEvent) => {
    for (const listener of [...listeners]) {
      listener(detail);
    }
  });
  const provider = {
    async request({ method, params = [] }) {
      const { result, error } = await globalThis[binding](method, params);
      return error ? Promise.reject(error) : result;
    },
    on: (_event, listener) => listeners.add(listener),
    removeListener: (_event, listener) => listeners.delete(listener),
  };
  if (name === null) {
    globalThis.ethereum = provider;
  } else {
    const detail = { info: { name, rdns: `org.example.${binding}` }, provider };
    addEventListener("eip6963:requestProvider", () =>
      dispatchEvent(new CustomEvent("eip6963:announceProvider", { detail })),
    );
  }
}
