import { digest, toHex } from "../crypto/sha256";

/** Derives the account id (a version 8 UUID) from a chain and a wallet address, so it is known before any sign-in. */
export async function walletId(chainId: number | string, address: string): Promise<string> {
  const hash = await digest(new TextEncoder().encode(`eip155:${chainId}:${address.toLowerCase()}`));
  const bytes = hash
    .slice(0, 16)
    .map((byte, i) => (i === 6 ? (byte & 0x0f) | 0x80 : i === 8 ? (byte & 0x3f) | 0x80 : byte));
  return toHex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
