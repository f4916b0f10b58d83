import type { KeyHolders } from "../../../../secret/election-key";
import { Store } from "../../../../store";

/** Who holds the key that this device has checked last; without `holders`, the server alone. */
export const checkedKey = new Store<{ id: string; holders: KeyHolders | null } | null>(null);
