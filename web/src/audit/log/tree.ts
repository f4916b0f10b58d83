// Builds the entries of the public log, and computes the Merkle roots of ranges of entries.

import { digest, fromHex, type Hash } from "../../crypto/sha256";
import { leafHash, nodeHash } from "../merkle";

export const ENTRY_LENGTH = 48;

/** Builds a log entry: a record's hash, followed by a 16-byte tag that ties it to a proposal. */
export async function entryOf(proposalId: string, record: Hash): Promise<Uint8Array> {
  const tag = await digest(new Uint8Array([...new TextEncoder().encode(proposalId), ...record]));
  return new Uint8Array([...record, ...tag]).slice(0, ENTRY_LENGTH);
}

export async function entryHash(proposalId: string, recordHash: string): Promise<Hash> {
  return leafHash(await entryOf(proposalId, fromHex(recordHash)));
}

/**
 * The root over the entries from `from` to before `to`. `known` is asked for subtrees from left to right, and gives
 * null for one that must be computed from its halves.
 */
export async function rootOf(
  from: number,
  to: number,
  known: (from: number, to: number) => Promise<Hash> | Hash | null,
): Promise<Hash> {
  const hash = known(from, to);
  if (hash !== null) {
    return hash;
  }
  if (to - from <= 1) {
    throw new SyntaxError(`Entry ${from} is missing`);
  }
  let half = 1;
  while (half * 2 < to - from) {
    half *= 2;
  }
  return nodeHash(await rootOf(from, from + half, known), await rootOf(from + half, to, known));
}
