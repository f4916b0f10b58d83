// Fetches the inclusion proof of one entry from the public log.

import { fetchLog } from "../../api/http/fetch-log";
import type { Problem } from "../../api/problem";
import type { Hash } from "../../crypto/sha256";
import { nodeHash } from "../merkle";
import { type Checkpoint, fromBase64, parseCheckpoint, toBase64 } from "./note";
import { fetchLogKey } from "./public-log";
import { checkAndRememberCheckpoint, type LogFault } from "./remembered";
import { entryHash } from "./tree";

export interface Inclusion {
  position: number;
  checkpoint: Checkpoint;
  /** Whether the proof leads to the root of that checkpoint. */
  holds: boolean;
}

/** Null if the platform says that the log does not have the entry. */
export async function fetchInclusion(proposalId: string, hash: string): Promise<Inclusion | null> {
  const response = await fetchLog(`proof/${proposalId}/${hash}`).catch((problem: Problem) =>
    problem.status === 404 ? null : Promise.reject(problem),
  );
  if (response === null) {
    return null;
  }
  const [, index, path = "", note] = /^.+\nindex (\d+)\n((?:.+\n)*)\n([\s\S]+)$/.exec(await response.text()) ?? [];
  const checkpoint = parseCheckpoint(note ?? "");
  const siblings = path.split("\n").slice(0, -1).map(fromBase64);
  const root = await rootOfPath(await entryHash(proposalId, hash), Number(index), checkpoint.size, siblings);
  return { position: Number(index), checkpoint, holds: root !== null && toBase64(root) === checkpoint.root };
}

/** Checks the proof, the signature, and that the log extends this browser's stored checkpoint. Null if all pass. */
export async function checkInclusion({
  holds,
  checkpoint,
}: Inclusion): Promise<"entries" | "signature" | LogFault | null> {
  if (!holds) {
    return "entries";
  }
  return (await fetchLogKey(checkpoint)) === null ? "signature" : checkAndRememberCheckpoint(checkpoint);
}

/** Computes the Merkle root from a leaf and its audit path; null if the path has the wrong length. */
async function rootOfPath(leaf: Hash, index: number, size: number, path: Hash[]): Promise<Hash | null> {
  let hash = leaf;
  for (let [at, last] = [index, size - 1]; last > 0; [at, last] = [Math.floor(at / 2), Math.floor(last / 2)]) {
    // The last node of a level can be without a sibling.
    if (at % 2 === 1 || at < last) {
      const sibling = path.shift();
      if (sibling === undefined) {
        return null;
      }
      hash = await (at % 2 === 1 ? nodeHash(sibling, hash) : nodeHash(hash, sibling));
    }
  }
  return index < size && path.length === 0 ? hash : null;
}
