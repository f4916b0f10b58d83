// Requests signed URLs for files. Keys of the same tick share a request, and URLs are renewed before they expire.
import { api } from "../api/client";
import type { Schemas } from "../api/types";
import { MAX_KEYS, signedUrls } from "./signed-urls";

/** Renew a URL this long before it expires. */
const RENEW_MARGIN_MS = 120_000;
const MIN_RENEW_DELAY_MS = 10_000;

let batch = new Set<string>();
let timer: ReturnType<typeof setTimeout> | undefined;
/** When the first of the signed URLs expires. */
let firstExpiry = Number.POSITIVE_INFINITY;

export function requestSignedUrls(keys: readonly string[]): void {
  for (const key of keys) {
    if (batch.size === 0 || batch.size >= MAX_KEYS) {
      const current = new Set<string>();
      batch = current;
      setTimeout(() => {
        batch = batch === current ? new Set() : batch;
        void sign([...current]);
      });
    }
    batch.add(key);
  }
}

async function sign(keys: string[]): Promise<void> {
  const answer = await api.post("/api/v1/uploads/addresses", { body: { keys } }).catch(() => null);
  const found = new Map(answer?.data.addresses.map((one) => [one.key, one]));
  for (const key of keys) {
    const one = found.get(key);
    // Fall back to the unsigned URL, which the service worker may have cached.
    signedUrls.get(key)?.set({ path: one?.path ?? `/files/${key}`, query: one?.query ? `?${one.query}` : "" });
  }
  renewBefore([...found.values()]);
}

function renewBefore(signed: readonly Schemas["FileAddress"][]): void {
  const end = Math.min(...signed.flatMap(({ expiresAt }) => (expiresAt === null ? [] : Date.parse(expiresAt))));
  if (end < firstExpiry) {
    firstExpiry = end;
    clearTimeout(timer);
    timer = setTimeout(renew, Math.max(MIN_RENEW_DELAY_MS, end - RENEW_MARGIN_MS - Date.now()));
  }
}

/** Renews the URLs that are still shown, and forgets the others. */
function renew(): void {
  firstExpiry = Number.POSITIVE_INFINITY;
  for (const [key, store] of signedUrls) {
    if (!store.isWatched) {
      signedUrls.delete(key);
    }
  }
  requestSignedUrls([...signedUrls.keys()]);
}
