import { useState } from "preact/hooks";

/** How long a pause in typing is, in milliseconds. */
const PAUSE = 400;

let owner = "guest";

/** Says whose drafts are read and written from now on. */
export function setDraftOwner(id: string | null): void {
  owner = id ?? "guest";
}

const nameOf = (place: string) => `draft/${owner}/${place}`;

/** Places that begin with `tab/` are kept for this tab only, so that the next person at the device does not see them. */
const storageOf = (name: string) => (name.includes("/tab/") ? sessionStorage : localStorage);

/** What is written at the next pause, by name. */
const waiting = new Map<string, () => unknown>();
let timer: ReturnType<typeof setTimeout> | undefined;

/** What was typed at `place` and never sent; null if there is nothing. */
export function readDraft<T>(place: string): T | null {
  writeWaiting();
  const text = storageOf(nameOf(place)).getItem(nameOf(place));
  return text === null ? null : JSON.parse(text);
}

export function writeDraft(place: string, value: unknown): void {
  write(nameOf(place), value);
}

/** Writes what `read` returns after a pause in typing, or when people leave the page before that. */
export function writeDraftSoon(place: string, read: () => unknown): void {
  if (timer === undefined) {
    document.addEventListener("visibilitychange", writeWaiting);
  }
  waiting.set(nameOf(place), read);
  clearTimeout(timer);
  timer = setTimeout(writeWaiting, PAUSE);
}

function writeWaiting(): void {
  for (const [name, read] of waiting) {
    write(name, read());
  }
  waiting.clear();
}

function write(name: string, value: unknown): void {
  try {
    storageOf(name).setItem(name, JSON.stringify(value));
  } catch {
    // The browser's storage is full or switched off. The page still has the text.
  }
}

/** Removes a draft: only after the server has answered. */
export function removeDraft(place: string): void {
  waiting.delete(nameOf(place));
  storageOf(nameOf(place)).removeItem(nameOf(place));
}

/**
 * A value that survives closing the page, for forms whose fields are more than text:
 * `const [ranking, setRanking, sent] = useDraft("ballot/" + id, [])`. Call `sent()` once the server has answered.
 */
export function useDraft<T>(place: string, initial: T): [T, (value: T) => void, () => void] {
  const [value, setValue] = useState<T>(() => readDraft<T>(place) ?? initial);
  const change = (next: T) => {
    setValue(() => next);
    writeDraftSoon(place, () => next);
  };
  return [value, change, () => removeDraft(place)];
}
