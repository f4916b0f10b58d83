// Keeps the newest checkpoint that this browser has seen, to notice when the log is rewritten.

import type { Problem } from "../../api/problem";
import type { Hash } from "../../crypto/sha256";
import { deviceStorage } from "../../storage";
import { type Checkpoint, parseCheckpoint, toBase64 } from "./note";
import { LogTiles } from "./public-log";
import { rootOf } from "./tree";

const STORAGE_KEY = "log-checkpoint";

/** `forked`: the log was rewritten. `stale`: it is shorter than before. `restored`: a restore has lost entries. */
export type LogFault = "forked" | "stale" | "restored";

export function rememberedNote(): string | null {
  return deviceStorage.getItem(STORAGE_KEY);
}

export function forgetCheckpoint(): void {
  deviceStorage.removeItem(STORAGE_KEY);
}

/**
 * Checks that a signed checkpoint is consistent with the stored one, and stores the later of the two. On a fault,
 * returns it and keeps the stored checkpoint as evidence.
 */
export async function checkAndRememberCheckpoint(shown: Checkpoint): Promise<LogFault | null> {
  const known = parseCheckpoint(rememberedNote() ?? shown.note);
  const fault = await compareCheckpoints(known, shown);
  if (fault === null) {
    deviceStorage.setItem(STORAGE_KEY, (known.size <= shown.size ? shown : known).note);
  }
  return fault;
}

/** Checks that the log at the later checkpoint extends the log at the earlier one. Returns the fault, or null. */
export async function compareCheckpoints(one: Checkpoint, other: Checkpoint): Promise<LogFault | null> {
  const [earlier, later] = one.size <= other.size ? [one, other] : [other, one];
  const isContinued = await continues(later, earlier).catch((problem: Problem) =>
    problem.status === 404 ? null : Promise.reject(problem),
  );
  if (isContinued) {
    return null;
  }
  if (one.origin !== other.origin) {
    return "restored";
  }
  return isContinued === null ? "stale" : "forked";
}

/** Whether `later` extends `earlier`. Recomputes both roots from the same subtree hashes. */
async function continues(later: Checkpoint, earlier: Checkpoint): Promise<boolean> {
  if (earlier.size === later.size) {
    return earlier.root === later.root;
  }
  if (earlier.size === 0) {
    return true;
  }
  const tiles = new LogTiles(later);
  const read = new Map<string, Promise<Hash> | null>();
  const subtree = (from: number, to: number) => {
    const range = `${from} ${to}`;
    const hash = from < earlier.size && earlier.size < to ? null : (read.get(range) ?? tiles.subtree(from, to));
    read.set(range, hash);
    return hash;
  };
  const rootAt = async ({ size }: Checkpoint) => toBase64(await rootOf(0, size, subtree));
  return (await rootAt(earlier)) === earlier.root && (await rootAt(later)) === later.root;
}
