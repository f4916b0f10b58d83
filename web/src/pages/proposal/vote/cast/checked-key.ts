import type { KeyHolders } from "../../../../audit/election-key";
import { Store } from "../../../../store";

/** The election keys that this device has checked, by vote id. Null `holders`: only the server has the key. */
export const checkedKeys = new Store<Record<string, { holders: KeyHolders | null } | null>>({});
