// Read-your-writes: remembers when this page last wrote to each service, and sends that as `Freshness-Token`.

/** How long a freshness token is sent; longer than the maximum lag of a database replica. */
const TOKEN_LIFETIME_MS = 60_000;

/** Shorter for `/api/v1/pages/`: by then the gateway has seen the write, so the token would only bypass its cache. */
const LIFETIME_FOR_PAGES_MS = 3_000;

const lastWriteByService = new Map<string, { time: string; until: number }>();

/** Records the `Freshness-Token` of a write's response (`user-service=1763933333123456`). */
export function recordWrite(header: string | null): void {
  for (const entry of header?.split(",") ?? []) {
    const [service, time] = entry.trim().split("=");
    if (service && time) {
      lastWriteByService.set(service, { time, until: Date.now() + TOKEN_LIFETIME_MS });
    }
  }
}

/** The `Freshness-Token` that lets a read see what this page wrote; null if it wrote nothing lately. */
export function freshnessToken(isForPage = false): string | null {
  const entries: string[] = [];
  for (const [service, { time, until }] of lastWriteByService) {
    if (until <= Date.now()) {
      lastWriteByService.delete(service);
    } else if (!isForPage || until - TOKEN_LIFETIME_MS + LIFETIME_FOR_PAGES_MS > Date.now()) {
      entries.push(`${service}=${time}`);
    }
  }
  return entries.length === 0 ? null : entries.join(", ");
}
