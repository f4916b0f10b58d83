import { useGet } from "../api/queries";
import type { Schemas } from "../api/types";
import { Await } from "../components/loading/await";
import { Skeleton } from "../components/loading/skeleton";
import { usePolling } from "../components/loading/use-polling";
import { Notice } from "../components/page/notice";
import { ProgressBar } from "../components/picture/progress-bar";
import { describeFieldError } from "../i18n/errors";
import { messages } from "../i18n/messages";
import { formatNumber } from "../i18n/numbers";
import { formatWeight } from "../i18n/weights";

const text = messages<typeof import("../i18n/token-space.en.json")>("token-space");

type Token = Schemas["Token"];

/** Shows an ERC-20 token's name, address and supply, and the progress of the scan for its holders. */
export default function TokenCard({ chainId, contract }: Schemas["SpaceToken"]) {
  const found = useGet("/api/v1/chains/{chainId}/tokens/{contract}", { path: { chainId, contract } });
  usePolling(found.reload, found.data !== null && found.data.state !== "READY");
  return (
    <Await of={found} fallback={<Skeleton rows={1} lines={3} />}>
      {(token) => (
        <div class="card stack">
          <div>
            <p class="row">
              <strong dir="auto">{token.name || token.symbol}</strong>
              <span dir="auto">{token.chainName}</span>
              <span>{text("supply", { amount: supplyOf(token) })}</span>
              <span role="status">{token.state === "READY" && text("holders", { count: token.holders })}</span>
            </p>
            <p class="quiet small">
              <code dir="ltr">{token.contract}</code>
            </p>
          </div>
          {token.state === "SCANNING" && token.problem?.code !== "not-final" && <ScanProgress {...token} />}
          {token.problem && <TokenNotice {...token.problem} />}
        </div>
      )}
    </Await>
  );
}

/** Explains why a token is rejected or still pending. The details are the server's English message. */
export function TokenNotice({ code, detail }: Schemas["TokenProblem"]) {
  return (
    <div role="status">
      {code === "not-final" ? (
        <Notice icon="clock">{text(code)}</Notice>
      ) : (
        <Notice
          tone="danger"
          details={
            <p lang="en" dir="ltr">
              {detail}
            </p>
          }
        >
          {code === "nodes-failing" ? text(code) : describeFieldError({ rule: code, message: detail })}
        </Notice>
      )}
    </div>
  );
}

function ScanProgress({ progress: { fromBlock, scannedBlock, finalBlock }, holders }: Token) {
  const step =
    scannedBlock < finalBlock
      ? text("scanning.blocks", { block: formatNumber(scannedBlock), last: formatNumber(finalBlock) })
      : text("scanning.balances", { number: formatNumber(holders) });
  return (
    <div>
      <p>{finalBlock === 0 ? text("scanning") : step}</p>
      <ProgressBar
        label={text("scanning")}
        part={BigInt(scannedBlock - fromBlock)}
        whole={BigInt(finalBlock - fromBlock || 1)}
      />
      <p class="hint">{text("scanning.hint")}</p>
    </div>
  );
}

function supplyOf({ totalSupply, decimals, weightDecimals, symbol }: Token): string {
  return formatWeight(BigInt(totalSupply) / 10n ** BigInt(decimals - weightDecimals), {
    weightDecimals,
    weightUnit: symbol,
  });
}
