// Mock routes for a chain with one token. Journeys set `data.hasWallets`, and change the token by `data.token`.
import { TOKEN } from "../community.mjs";
import { ApiError, signedIn } from "../server.mjs";
import { walletIdOf } from "./wallet-account.mjs";

const LARGEST = [`0x${"a".repeat(40)}`, `0x${"0".repeat(36)}dead`, TOKEN.contract];

export default (data) => ({
  "GET /api/v1/chains": () => ({
    items: data.hasWallets ? [{ id: TOKEN.chainId, name: TOKEN.chainName, leadSeconds: 1800 }] : [],
  }),
  "GET /api/v1/spaces/{idOrSlug}/holders": () => ({
    items: LARGEST.map((address, i) => ({
      address,
      userId: walletIdOf(TOKEN.chainId, address),
      weight: `${3 - i}${"0".repeat(10)}`,
      balance: `${3 - i}${"0".repeat(26)}`,
      delegate: null,
      block: { number: 100, hash: `0x${"b".repeat(64)}`, time: data.at(-3) },
    })),
  }),
  "GET /api/v1/chains/{chainId}/tokens/{contract}": () => ({ ...TOKEN, ...data.token }),
  "PUT /api/v1/chains/{chainId}/tokens/{contract}": (asked) => {
    signedIn(asked);
    if (decodeURIComponent(asked.params.contract).replace(/^eth:/, "") !== TOKEN.contract) {
      throw new ApiError(422, "token-refused", { reason: "not-a-contract" });
    }
    return { ...TOKEN, ...data.token };
  },
});
