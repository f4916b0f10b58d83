// Mock routes for the accounts of wallets. Any signature passes. The sign-in dialog offers them if `data.hasWallets`.
import { createHash } from "node:crypto";
import { ApiError, accepted, signedIn } from "../server.mjs";
import { addPerson, afterFirstStep } from "./auth.mjs";

export function walletIdOf(chainId, address) {
  const hash = createHash("sha256").update(`eip155:${chainId}:${address}`).digest();
  hash[6] = (hash[6] & 0x0f) | 0x80;
  hash[8] = (hash[8] & 0x3f) | 0x80;
  return hash.toString("hex", 0, 16).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** As `WalletSignInMessages` of user-service writes it. */
export const signInText = (origin, { address, chainId }) =>
  `${origin.replace("https://", "")} wants you to sign in with your Ethereum account:
${address}

Signing in is free and sends no transaction.

URI: ${origin}
Version: 1
Chain ID: ${chainId}
Nonce: ${"5e".repeat(40)}
Issued At: 2026-03-02T09:30:11Z
Expiration Time: 2026-03-03T09:30:11Z`;

export default (data) => {
  const recently = (asked) => {
    if (!data.recent.has(signedIn(asked).id)) {
      throw new ApiError(403, "recent-sign-in-required");
    }
    return asked.me;
  };
  return {
    "POST /api/v1/auth/wallet/challenge": ({ body, request }) => ({
      message: signInText(`http://${request.headers.host}`, body),
    }),
    "POST /api/v1/auth/wallet": ({ body, response }) => {
      const [, address, chain] = /\n(0x\w+)\n.*chain id: (\d+)/s.exec(body.message.toLowerCase());
      const id = walletIdOf(chain, address);
      const names = { id, handle: address.slice(0, 10), displayName: address, email: `${id}@no-address.invalid` };
      const wallet = { chainId: Number(chain), address };
      data.recent.add(id);
      return afterFirstStep(
        data.people.find((one) => one.id === id) ?? addPerson(data, { ...names, wallet }, null),
        response,
      );
    },
    "PUT /api/v1/users/me/email/notifications": (asked) => recently(asked) && accepted(),
    "DELETE /api/v1/users/me/email/notifications": (asked) => {
      recently(asked).notificationEmail = undefined;
    },
  };
};
