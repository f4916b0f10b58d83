// Implements a wallet provider (EIP-1193) on top of Safe's SDK. Only a page in Safe's frame loads this file.
import SafeAppsSDK, { type SignMessageResponse } from "@safe-global/safe-apps-sdk";
import type { Provider } from "../provider";

const POLL_MILLIS = 3000;

/** Takes answers only from the parent window at `origin`. */
export function connectSafe(origin: string): Provider["request"] {
  const methods = methodsOf(new SafeAppsSDK({ allowedDomains: [new RegExp(`^${origin.replaceAll(".", "\\.")}$`)] }));
  return async ({ method, params = [] }) => {
    const run = methods[method] ?? (() => Promise.reject(new Error(`A Safe has no method ${method}`)));
    // Safe's errors have no codes, so a rejection is recognised by its text and mapped to 4001.
    return run(...(params as never[])).catch((failure) =>
      Promise.reject(/rejected/i.test(`${failure}`) ? { code: 4001 } : failure),
    );
  };
}

function methodsOf(sdk: SafeAppsSDK): Record<string, (...params: never[]) => Promise<unknown>> {
  const accounts = async () => [(await sdk.safe.getInfo()).safeAddress];
  const sign = async (ask: () => Promise<SignMessageResponse>) => {
    // A signature on the chain would cost a fee.
    await sdk.eth.setSafeSettings([{ offChainSigning: true }]);
    const answer = await ask();
    for (;;) {
      const signature = await signatureOf(sdk, answer);
      if (signature) {
        return signature;
      }
      await new Promise((done) => setTimeout(done, POLL_MILLIS));
    }
  };
  return {
    eth_accounts: accounts,
    eth_requestAccounts: accounts,
    eth_chainId: async () => (await sdk.safe.getInfo()).chainId,
    eth_call: (call, block) => sdk.eth.call([call, block]),
    eth_getCode: (address, block) => sdk.eth.getCode([address, block]),
    personal_sign: (hex: string) =>
      sign(() => sdk.txs.signMessage(decodeURIComponent(hex.slice(2).replace(/../g, "%$&")))),
    eth_signTypedData_v4: (_, json) => sign(() => sdk.txs.signTypedMessage(JSON.parse(json))),
    eth_sendTransaction: async ({ to, data }: { to: string; data: string }) =>
      (await sdk.txs.send({ txs: [{ to, data, value: "0" }] })).safeTxHash,
  };
}

/** The signature; empty until enough owners have signed. Returns "0x" once a Safe has signed on the chain instead. */
async function signatureOf(sdk: SafeAppsSDK, answer: SignMessageResponse & { signature?: string }): Promise<string> {
  if ("messageHash" in answer) {
    return answer.signature || sdk.safe.getOffChainSignature(answer.messageHash);
  }
  // Safe's service does not know a new transaction at once.
  const status = await sdk.txs.getBySafeTxHash(answer.safeTxHash).then(
    ({ txStatus }) => `${txStatus}`,
    () => "",
  );
  if (status === "FAILED" || status === "CANCELLED") {
    throw new Error(status);
  }
  return status === "SUCCESS" ? "0x" : "";
}
