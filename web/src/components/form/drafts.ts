// Keeps unsent input in the browser's storage, separately for each account.

import { useState } from "preact/hooks";
import { deviceStorage, tabStorage } from "../../storage";

const DEBOUNCE_MS = 400;

let owner = "guest";

/** Sets the account whose drafts are read and written; null for guests. */
export function setDraftOwner(id: string | null): void {
  owner = id ?? "guest";
}

const storageKey = (key: string) => `draft/${owner}/${key}`;

/** Keys that begin with `tab/` use the tab's storage, so that the next person at the device does not see them. */
const storageOf = (name: string) => (name.includes("/tab/") ? tabStorage : deviceStorage);

/** Debounced writes, by storage key. */
const pending = new Map<string, () => unknown>();
let timer: ReturnType<typeof setTimeout> | undefined;

/** Returns null if there is no draft. */
export function readDraft<T>(key: string): T | null {
  flush();
  const text = storageOf(storageKey(key)).getItem(storageKey(key));
  return text === null ? null : JSON.parse(text);
}

export function writeDraft(key: string, value: unknown): void {
  write(storageKey(key), value);
}

/** Saves the result of `read` after a pause in typing, or earlier if the user leaves the page. */
export function writeDraftDebounced(key: string, read: () => unknown): void {
  if (timer === undefined) {
    document.addEventListener("visibilitychange", flush);
  }
  pending.set(storageKey(key), read);
  clearTimeout(timer);
  timer = setTimeout(flush, DEBOUNCE_MS);
}

function flush(): void {
  for (const [name, read] of pending) {
    write(name, read());
  }
  pending.clear();
}

function write(name: string, value: unknown): void {
  storageOf(name).setItem(name, JSON.stringify(value));
}

/** Removes a draft. Call it only after the server has responded. */
export function removeDraft(key: string): void {
  pending.delete(storageKey(key));
  storageOf(storageKey(key)).removeItem(storageKey(key));
}

/**
 * Like `useState`, but stored as a draft: `const [ranking, setRanking, clear] = useDraft("ballot/" + id, [])`. Call
 * `clear()` once the server has the value.
 */
export function useDraft<T>(key: string, initial: T): [T, (value: T) => void, () => void] {
  const [value, setValue] = useState<T>(() => readDraft<T>(key) ?? initial);
  const change = (next: T) => {
    setValue(() => next);
    writeDraftDebounced(key, () => next);
  };
  return [value, change, () => removeDraft(key)];
}
