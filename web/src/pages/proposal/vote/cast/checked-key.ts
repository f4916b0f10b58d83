import type { KeyHolders } from "../../../../audit/election-key";
import { Store } from "../../../../store";

/** The holders of the keys that this device has checked, by vote; without `holders`, the server alone. */
export const checkedKeys = new Store<Record<string, { holders: KeyHolders | null } | null>>({});
