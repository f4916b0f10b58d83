// Checks the Merkle proof that a vote's entries are in the public log.
import { type Checkpoint, fromBase64, toBase64 } from "../log/note";
import { entryHash, rootOf } from "../log/tree";
import type { Archive } from "./files/archive";
import type { Findings } from "./findings";

export interface Entries {
  /** From the hash of a record to its number among the entries of the vote. */
  numbers: Map<string, number>;
  /** The position in the log of each entry. */
  positions: number[];
  /** The subtrees between these entries, with their roots in Base64. */
  gaps: { from: number; to: number; root: string }[];
  /** The positions in the log from its first entry to after its last. */
  span: [from: number, to: number];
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
      findings.require(fromBase64(root).length === 32, "entries");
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
  findings.require(
    entries.every((parts) => /^(0|[1-9]\d*),[0-9a-f]{64}$/.test(parts.join())),
    "entries",
  );
  const positions = entries.map(([position]) => Number(position));
  return { numbers, positions, gaps, span: [positions[0] ?? 0, (positions.at(-1) ?? -1) + 1] };
}
