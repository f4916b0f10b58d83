// Merkle tree hashes as in RFC 6962.
import { digest, type Hash, toHex } from "../crypto/sha256";

const [LEAF, NODE] = [0, 1];

export function leafHash(content: string | Uint8Array): Promise<Hash> {
  return digest(concat(LEAF, typeof content === "string" ? new TextEncoder().encode(content) : content));
}

/** Hashes two child nodes. Both must have 32 bytes, or a forged proof could shift the boundary between them. */
export function nodeHash(left: Hash, right: Hash): Promise<Hash> {
  if (left.length !== 32 || right.length !== 32) {
    throw new SyntaxError("A hash does not have 32 bytes");
  }
  return digest(concat(NODE, left, right));
}

export async function merkleRoot(leaves: readonly Uint8Array<ArrayBuffer>[]): Promise<string> {
  const complete: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  for (const leaf of leaves) {
    let hash = leaf;
    for (let rest = size; rest % 2 === 1; rest = Math.floor(rest / 2)) {
      hash = await nodeHash(complete.pop() ?? hash, hash);
    }
    complete.push(hash);
    size++;
  }
  let root = complete.pop() ?? (await digest(new Uint8Array()));
  while (complete.length > 0) {
    root = await nodeHash(complete.pop() ?? root, root);
  }
  return toHex(root);
}

function concat(first: number, ...parts: Uint8Array[]): Uint8Array<ArrayBuffer> {
  const all = new Uint8Array(1 + parts.reduce((length, part) => length + part.length, 0));
  all[0] = first;
  let at = 1;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
