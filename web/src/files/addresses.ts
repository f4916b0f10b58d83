import { account } from "../api/account/session";
import type { Address } from "../parts/file/file-key";
import { Store } from "../store";

/** As many as the server signs at once. */
export const MOST_KEYS = 200;

/** The signed addresses that pages have asked for, by the keys of the files. */
export const known = new Map<string, Store<Address | null>>();
account.watch(() => known.clear());

/** The address of a file that only the reader can use, renewed as long as the page shows it. */
export function signedAddress(key: string): Store<Address | null> {
  const old = known.get(key);
  if (old !== undefined) {
    return old;
  }
  const store = new Store<Address | null>(null);
  known.set(key, store);
  // Most spaces need none.
  void import("./signing").then(({ ask }) => ask([key]));
  return store;
}
