// Mock routes for a chain with one token. Journeys set `data.hasWallets`, and change the token by `data.token`.
import { TOKEN } from "../community.mjs";
import { ApiError, signedIn } from "../server.mjs";

export default (data) => ({
  "GET /api/v1/chains": () => ({
    items: data.hasWallets ? [{ id: TOKEN.chainId, name: TOKEN.chainName, leadSeconds: 1800 }] : [],
  }),
  "GET /api/v1/chains/{chainId}/tokens/{contract}": () => ({ ...TOKEN, ...data.token }),
  "PUT /api/v1/chains/{chainId}/tokens/{contract}": (asked) => {
    signedIn(asked);
    if (asked.params.contract !== TOKEN.contract) {
      throw new ApiError(422, "token-refused", { reason: "not-a-contract" });
    }
    return { ...TOKEN, ...data.token };
  },
});
