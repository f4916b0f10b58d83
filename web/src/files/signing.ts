import "../common";
import { api } from "../api/client";
import type { Schemas } from "../api/types";
import { known, MOST_KEYS } from "./addresses";

/** So long before an address expires, the page gets the next one. */
const MARGIN = 120_000;
const SOONEST = 10_000;

let waiting = new Set<string>();
let timer: ReturnType<typeof setTimeout> | undefined;
/** When the first of the known addresses expires. */
let firstEnd = Number.POSITIVE_INFINITY;

/** Finds addresses. Those that a page asks for at the same time go into one request. */
export function ask(keys: readonly string[]): void {
  for (const key of keys) {
    if (waiting.size === 0 || waiting.size >= MOST_KEYS) {
      const together = new Set<string>();
      waiting = together;
      setTimeout(() => {
        waiting = waiting === together ? new Set() : waiting;
        void sign([...together]);
      });
    }
    waiting.add(key);
  }
}

async function sign(keys: string[]): Promise<void> {
  const answer = await api.post("/api/v1/uploads/addresses", { body: { keys } }).catch(() => null);
  const found = new Map(answer?.data.addresses.map((one) => [one.key, one]));
  for (const key of keys) {
    const one = found.get(key);
    // Without a signature, it may still be stored for times without a connection.
    known.get(key)?.set({ path: one?.path ?? `/files/${key}`, query: one?.query ? `?${one.query}` : "" });
  }
  renewBefore([...found.values()]);
}

function renewBefore(signed: readonly Schemas["FileAddress"][]): void {
  const end = Math.min(...signed.flatMap(({ expiresAt }) => (expiresAt === null ? [] : Date.parse(expiresAt))));
  if (end < firstEnd) {
    firstEnd = end;
    clearTimeout(timer);
    timer = setTimeout(renew, Math.max(SOONEST, end - MARGIN - Date.now()));
  }
}

/** Only for what is still shown. The rest is asked for when it is needed again. */
function renew(): void {
  firstEnd = Number.POSITIVE_INFINITY;
  for (const [key, store] of known) {
    if (!store.isWatched) {
      known.delete(key);
    }
  }
  ask([...known.keys()]);
}
