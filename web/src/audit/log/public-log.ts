// Reads the public log. Nothing in it is trusted until it fits a signed checkpoint.
import { fetchLog } from "../../api/http/fetch-log";
import type { Hash } from "../../crypto/sha256";
import { type Checkpoint, parseCheckpoint, signerOf } from "./note";
import { ENTRY_LENGTH, rootOf } from "./tree";

const TILE_WIDTH = 256;
const HASH_LENGTH = 32;

/** The verifier keys of checkpoints and receipts. */
export async function fetchKeys(): Promise<string[]> {
  const { checkpoints, receipts } = await (await fetchLog("keys")).json();
  return [...checkpoints, ...receipts].map(({ key }: { key: string }) => key);
}

export async function fetchCheckpoint(): Promise<Checkpoint> {
  return parseCheckpoint(await (await fetchLog("checkpoint")).text());
}

/** The fingerprint of the key that signs the log now; null if no published key does. */
export async function fetchLogKey(checkpoint?: Checkpoint): Promise<string | null> {
  return signerOf(checkpoint ?? (await fetchCheckpoint()), await fetchKeys());
}

/** Reads the log's tiles (files of 256 hashes or entries) at one checkpoint. Caches the last, as reads are in order. */
export class LogTiles {
  private last: { path: string; bytes: Uint8Array<ArrayBuffer> } | null = null;

  constructor(private readonly log: Checkpoint) {}

  async entry(position: number): Promise<Uint8Array<ArrayBuffer>> {
    // Each entry has a two-byte length prefix.
    const at = (position % TILE_WIDTH) * (2 + ENTRY_LENGTH) + 2;
    return (await this.tile("entries", position, this.log.size)).slice(at, at + ENTRY_LENGTH);
  }

  /** The root of a subtree whose size is a power of two; null for other ranges. */
  subtree(from: number, to: number): Promise<Hash> | null {
    let [level, span] = [0, 1];
    while (span * TILE_WIDTH <= to - from) {
      [level, span] = [level + 1, span * TILE_WIDTH];
    }
    const node = async (number: number) => {
      const at = (number % TILE_WIDTH) * HASH_LENGTH;
      return (await this.tile(level, number, Math.floor(this.log.size / span))).slice(at, at + HASH_LENGTH);
    };
    return 2 ** Math.round(Math.log2(to - from)) === to - from
      ? rootOf(from / span, to / span, (first, end) => (end - first === 1 ? node(first) : null))
      : null;
  }

  /** Fetches the tile that contains item `number` of a level with `items` items. */
  private async tile(level: number | "entries", number: number, items: number): Promise<Uint8Array<ArrayBuffer>> {
    const index = Math.floor(number / TILE_WIDTH);
    const digits = String(index);
    const groups = digits.padStart(Math.ceil(digits.length / 3) * 3, "0").replace(/\d{3}(?=\d)/g, "x$&/");
    const width = items - index * TILE_WIDTH;
    const path = `tile/${level}/${groups}${width < TILE_WIDTH ? `.p/${width}` : ""}`;
    if (this.last?.path !== path) {
      // The origin busts the cache: browsers keep full tiles for a year, but a restore changes tiles and origin.
      const response = await fetchLog(`${path}?origin=${encodeURIComponent(this.log.origin)}`);
      this.last = { path, bytes: new Uint8Array(await response.arrayBuffer()) };
    }
    return this.last.bytes;
  }
}
