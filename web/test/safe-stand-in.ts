// Plays Safe's web app on another site: it frames the page in `appUrl`, and answers the messages of Safe's SDK.
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Page } from "playwright-core";
import { onTestFinished } from "vitest";
import { newAccount } from "./injected-wallet";

const PAGE = `<!doctype html>
<iframe width="1000" height="700" sandbox="allow-scripts allow-same-origin allow-forms allow-popups"></iframe>
<script>
  document.querySelector("iframe").src = new URLSearchParams(location.search).get("appUrl");
  onmessage = async ({ data, source }) =>
    source.postMessage({ id: data.id, version: "9.1.0", ...(await answerAsSafe(data)) }, "*");
</script>`;

/** A key signs for the Safe. platform/safe.journey.ts has the real contracts. */
export async function startSafe(chainId: number) {
  const server = createServer((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end(PAGE));
  await new Promise<void>((done) => server.listen(0, "127.0.0.1", done));
  onTestFinished(() => void server.close());
  const key = newAccount();
  const messageHash = `0x${"1".repeat(64)}`;
  const transactions = [];
  const answers: Record<string, (params) => unknown> = {
    getSafeInfo: () => ({ safeAddress: key.address, chainId }),
    rpcCall: () => null,
    signMessage: async ({ message }) => ({ messageHash, signature: await key.signMessage({ message }) }),
    // This signature comes only when the page asks for it.
    signTypedMessage({ typedData }) {
      answers.getOffChainSignature = () => key.signTypedData(typedData);
      return { messageHash };
    },
    sendTransactions({ txs }) {
      transactions.push(...txs);
      return { safeTxHash: messageHash };
    },
  };
  const answer = async ({ method, params }) =>
    answers[method]
      ? { success: true, data: await answers[method](params) }
      : { success: false, error: "Transaction was rejected" };
  return {
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    address: key.address.toLowerCase(),
    answers,
    transactions,
    inject: (page: Page) => page.exposeFunction("answerAsSafe", answer),
  };
}
