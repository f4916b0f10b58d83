import { useGet } from "../../../api/queries";
import { messages } from "../../../i18n/messages";
import { formatNumber } from "../../../i18n/numbers";

const text = messages<typeof import("../../../i18n/proposal.en.json")>("proposal");

/** Block explorers by chain id. Their paths follow EIP-3091. */
const EXPLORERS: Record<string, string> = {
  1: "etherscan.io",
  10: "optimistic.etherscan.io",
  100: "gnosisscan.io",
  137: "polygonscan.com",
  8453: "basescan.org",
  42161: "arbiscan.io",
  11155111: "sepolia.etherscan.io",
};

interface Props {
  chainId: number | string;
  contract: string;
  symbol: string | null | undefined;
  /** Undefined until the vote has opened. */
  block: number | undefined;
}

/** Names the token, the chain and the block whose balances vote. */
export function TokenVoters({ chainId, contract, symbol, block }: Props) {
  const chain = useGet("/api/v1/chains").data?.items.find(({ id }) => id === Number(chainId))?.name ?? `#${chainId}`;
  const link = (path: string, label: string) =>
    EXPLORERS[chainId] ? (
      <a href={`https://${EXPLORERS[chainId]}/${path}`} target="_blank" rel="noreferrer" dir="auto">
        {label}
      </a>
    ) : (
      <bdi>{label}</bdi>
    );
  return (
    <>
      {text.with("fact.holders", { token: link(`token/${contract}`, symbol || contract), chain: <bdi>{chain}</bdi> })}
      {block !== undefined && <> · {link(`block/${block}`, text("fact.block", { block: formatNumber(block) }))}</>}
    </>
  );
}
