// Checks that the entries of a vote are in the log, and that the log has no others.
import { type Checkpoint, fromBase64, toBase64 } from "../log/note";
import { Tiles } from "../log/public-log";
import { entryHash, entryOf, rootOf } from "../log/tree";
import { leafHash } from "../merkle";
import { toHex } from "../sha256";
import type { Archive } from "./archive";
import type { Findings } from "./findings";

export interface Entries {
  /** From the hash of a record to its number among the entries of the vote. */
  numbers: Map<string, number>;
  /** The subtrees between these entries, with their roots in Base64. */
  gaps: { from: number; to: number; root: string }[];
}

export async function checkEntries(
  archive: Archive,
  proposalId: string,
  checkpoint: Checkpoint,
  findings: Findings,
): Promise<Entries> {
  const entries = (await archive.allLines("entries.txt")).map((line) => line.split(" ") as [string, string]);
  const proof = await archive.allLines("inclusion.txt");
  const gaps: Entries["gaps"] = [];
  let [next, used] = [0, 0];
  const known = (from: number, to: number) => {
    const [position, hash] = entries[next] ?? ["-1", ""];
    if (Number(position) < from || Number(position) >= to) {
      const root = proof[used++] ?? "";
      if (next > 0 && next < entries.length) {
        gaps.push({ from, to, root });
      }
      return fromBase64(root);
    }
    if (to - from > 1) {
      return null;
    }
    next++;
    return entryHash(proposalId, hash);
  };
  const isCovered = checkpoint.size === 0 || toBase64(await rootOf(0, checkpoint.size, known)) === checkpoint.root;
  const numbers = new Map(entries.map(([, hash], number) => [hash, number]));
  findings.require(isCovered && next === entries.length && used === proof.length && numbers.size === next, "entries");
  return { numbers, gaps };
}

/** Reads the log from the vote's first entry to its last, where a ballot that the archive leaves out would be. */
export async function searchGaps(
  { gaps }: Entries,
  proposalId: string,
  size: number,
  findings: Findings,
  onProgress: (part: number) => void,
): Promise<void> {
  const tiles = new Tiles(size);
  const [first, end] = [gaps[0]?.from ?? 0, gaps.at(-1)?.to ?? 0];
  const leaf = async (position: number) => {
    const entry = await tiles.entry(position);
    findings.require(toHex(entry) !== toHex(await entryOf(proposalId, entry.slice(0, 32))), "left-out");
    onProgress((position - first) / (end - first));
    return leafHash(entry);
  };
  for (const { from, to, root } of gaps) {
    const found = await rootOf(from, to, (start, stop) => (stop - start === 1 ? leaf(start) : null));
    findings.require(toBase64(found) === root, "entries");
  }
}
