import { digest, toHex } from "../crypto/sha256";

/** The id of an address's account, which it has before any sign-in: a UUID of version 8. */
export async function walletId(chainId: number | string, address: string): Promise<string> {
  const hash = await digest(new TextEncoder().encode(`eip155:${chainId}:${address.toLowerCase()}`));
  const bytes = hash
    .slice(0, 16)
    .map((byte, i) => (i === 6 ? (byte & 0x0f) | 0x80 : i === 8 ? (byte & 0x3f) | 0x80 : byte));
  return toHex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
