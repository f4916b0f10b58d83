// Wallets that are on another chain, and need more than most keys do.
import * as chains from "viem/chains";
import { expect, it, vi } from "vitest";
import { knownChain } from "../../../src/wallet/known-chains";
import { signMessage, signTypedData, switchChain } from "../../../src/wallet/signing";

vi.mock("../../../src/wallet/questions", () => ({
  confirmChain: async () => true,
  confirmMissingChain: async () => true,
}));

const SIGNATURE = `0x${"1".repeat(130)}`;
const failing = (code) => () => Promise.reject({ code });

/** A wallet on chain 1 that knows chain 10 too, and signs properly only there. */
function walletThat(signsElsewhere) {
  const known = ["0x1", "0xa"];
  let [chain] = known;
  const methods = {
    eth_chainId: () => chain,
    eth_getCode: () => "0x",
    wallet_addEthereumChain: ({ chainId, rpcUrls }) => rpcUrls && known.push(chainId),
    async wallet_switchEthereumChain({ chainId }) {
      chain = known.includes(chainId) ? chainId : await failing(4902)();
    },
  };
  const sign = () => (chain === "0xa" ? SIGNATURE : signsElsewhere());
  return { address: "0x", provider: { request: async ({ method, params }) => (methods[method] ?? sign)(...params) } };
}

it.each([
  ["refuses a text that names another chain", failing(-32000)],
  ["is a contract without code on its chain", () => `${SIGNATURE}${"6492".repeat(16)}`],
])("switches and asks again if the wallet %s", async (_, elsewhere) => {
  expect(await signMessage(walletThat(elsewhere), 10, "text")).toBe(SIGNATURE);
  expect(await signTypedData(walletThat(elsewhere), 10, {})).toBe(SIGNATURE);
});

it("does not ask again after a person has declined", async () => {
  await expect(signMessage(walletThat(failing(4001)), 10, "text")).rejects.toThrow("wallet-declined");
});

it("has its own error for a wallet that refuses a ballot on the right chain", async () => {
  await expect(signTypedData(walletThat(failing(-32603)), 1, {})).rejects.toThrow("wallet-cannot-sign");
});

it("adds a known chain to the wallet, and no other", async () => {
  await switchChain(walletThat(null), 100);
  await expect(switchChain(walletThat(null), 7)).rejects.toThrow("wallet-wrong-chain");
});

it.each(["optimism", "gnosis", "polygon", "base", "arbitrum", "avalanche", "linea", "scroll"])(
  "describes %s as viem does",
  (key) => {
    const { id, name, nativeCurrency, rpcUrls } = { ...chains }[key];

    expect(knownChain(id)).toMatchObject({
      chainName: name,
      nativeCurrency: { symbol: nativeCurrency.symbol },
      rpcUrls: rpcUrls.default.http,
    });
  },
);
