import type { KeyHolders } from "../../../../audit/election-key";
import { Store } from "../../../../store";

/** The holders of the key that this device has checked last; without `holders`, the server alone. */
export const checkedKey = new Store<{ id: string; holders: KeyHolders | null } | null>(null);
