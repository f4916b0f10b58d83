// The chains that the page can add to a wallet. It uses public RPC nodes, because the operator's URLs are secret.

const CHAINS: Record<number, [name: string, currency: string, node: string]> = {
  10: ["OP Mainnet", "ETH", "https://mainnet.optimism.io"],
  100: ["Gnosis", "XDAI", "https://rpc.gnosischain.com"],
  137: ["Polygon", "POL", "https://polygon.drpc.org"],
  8453: ["Base", "ETH", "https://mainnet.base.org"],
  42161: ["Arbitrum One", "ETH", "https://arb1.arbitrum.io/rpc"],
  43114: ["Avalanche", "AVAX", "https://api.avax.network/ext/bc/C/rpc"],
  59144: ["Linea Mainnet", "ETH", "https://rpc.linea.build"],
  534352: ["Scroll", "ETH", "https://rpc.scroll.io"],
};

/** The chain as EIP-3085 describes it, without its id. */
export function knownChain(id: number): object | undefined {
  const [chainName, symbol, node] = CHAINS[id] ?? [];
  return node ? { chainName, nativeCurrency: { name: symbol, symbol, decimals: 18 }, rpcUrls: [node] } : undefined;
}
