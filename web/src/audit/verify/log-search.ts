// Compares an archive with the public log, and looks there for entries of the vote that the archive leaves out.
import { Problem } from "../../api/problem";
import { fromHex, sha256Hex, toHex } from "../../crypto/sha256";
import { type Checkpoint, signerOf, toBase64 } from "../log/note";
import { fetchCheckpoint, fetchKeys, LogTiles } from "../log/public-log";
import { checkAndRememberCheckpoint, compareCheckpoints } from "../log/remembered";
import { entryOf, rootOf } from "../log/tree";
import { leafHash } from "../merkle";
import type { Entries } from "./entries";
import type { Findings } from "./findings";

/** The number of entries read on each side of the vote's own: about 800 kB. */
const SEARCH_MARGIN = 16_384;
const NO_PROPOSAL = "00000000-0000-0000-0000-000000000000";

/**
 * Returns whether the whole log was read. Throws a `Problem` if it cannot be reached.
 *
 * @param around how many entries are read before the vote's first, and after its last
 */
export async function searchLog(
  proposalId: string,
  { checkpoint, entries, keys }: { checkpoint: Checkpoint; entries: Entries; keys: readonly string[] },
  findings: Findings,
  onProgress: (part: number) => void,
  around = SEARCH_MARGIN,
): Promise<boolean> {
  const live = await fetchCheckpoint();
  const published = await fetchKeys();
  const fault = (await signerOf(live, published)) === null ? "signature" : await checkAndRememberCheckpoint(live);
  findings.require(fault === null, fault ?? "forked");
  const hasItsKeys = keys.every((key) => published.map(withoutName).includes(withoutName(key)));
  const isOfLog = hasItsKeys && (await compareCheckpoints(checkpoint, live)) === null;
  // A cache may have an older checkpoint than the archive.
  const newest = live.size < checkpoint.size ? checkpoint : live;
  // A vote that relies on format 1 must precede the entry that starts format 2, so the search starts at 0.
  const from = findings.reliesOnFormat1 ? 0 : Math.max(0, entries.span[0] - around);
  const to = Math.min(newest.size, entries.span[1] + around);
  if (findings.require(isOfLog, "not-in-log") && newest.size > 0) {
    await search(proposalId, entries, newest, [from, to], findings, onProgress).catch((problem) =>
      problem instanceof Problem && problem.status === 404 ? findings.require(false, "stale") : Promise.reject(problem),
    );
  }
  return from === 0 && to === newest.size;
}

/** Strips a key's name and id, because a restore changes both. */
const withoutName = (key: string) => key.split("+").slice(2).join("+");

async function search(
  proposalId: string,
  { gaps, span: [first, end] }: Entries,
  checkpoint: Checkpoint,
  [from, to]: [number, number],
  findings: Findings,
  onProgress: (part: number) => void,
): Promise<void> {
  const { size, root } = checkpoint;
  const tiles = new LogTiles(checkpoint);
  const formatChangeEntry = toHex(await entryOf(NO_PROPOSAL, fromHex(await sha256Hex("rechain-dao log format 2"))));
  const leaf = async (position: number) => {
    const entry = await tiles.entry(position);
    findings.require(toHex(entry) !== toHex(await entryOf(proposalId, entry.slice(0, 32))), "left-out");
    findings.require(!(position < first && findings.reliesOnFormat1 && toHex(entry) === formatChangeEntry), "dropped");
    onProgress((position - from) / (to - from));
    return leafHash(entry);
  };
  /** Reads a range of entries, and verifies them against the root with the subtree hashes outside the range. */
  const read = async (start: number, stop: number) => {
    const known = (left: number, right: number) =>
      right <= start || left >= stop ? tiles.subtree(left, right) : right - left === 1 ? leaf(left) : null;
    findings.require(start >= stop || toBase64(await rootOf(0, size, known)) === root, "entries");
  };
  await read(from, first);
  for (const gap of gaps) {
    const found = await rootOf(gap.from, gap.to, (start, stop) => (stop - start === 1 ? leaf(start) : null));
    findings.require(toBase64(found) === gap.root, "entries");
  }
  await read(end, to);
}
