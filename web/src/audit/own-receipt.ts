// A voter cannot see a secret choice on its receipt. So the device compares the receipt with what it has sent, and
// keeps it: otherwise the platform could hand out that of another ballot later.

import type { Schemas } from "../api/types";
import { canonicalJson } from "../crypto/canonical-json";
import { deviceStorage } from "../storage";
import { hasValidHash, type KeptReceipt } from "./receipt";

type Receipt = Schemas["Receipt"];
type Cast = Pick<Receipt, "proposalId" | "voterId">;

const storageKey = ({ proposalId, voterId }: Cast) => `receipt/${voterId}/${proposalId}`;

/** Keeps the receipt if it is that of the sent ballot, and returns whether it is. */
export async function acceptReceipt(receipt: Receipt, sent: Cast & Pick<Receipt, "choice">): Promise<boolean> {
  const isOfSent =
    storageKey(receipt) === storageKey(sent) && canonicalJson(receipt.choice) === canonicalJson(sent.choice);
  if (!isOfSent || !(await hasValidHash(receipt))) {
    return false;
  }
  deviceStorage.setItem(storageKey(sent), JSON.stringify(receipt));
  return true;
}

/** The receipt that this device has kept, if the platform hands out another one or none. */
export function preferOwnReceipt(handed: KeptReceipt | null, cast: Cast): KeptReceipt | null {
  const own: Receipt | null = JSON.parse(deviceStorage.getItem(storageKey(cast)) ?? "null");
  return own === null || own.ballotHash === handed?.receipt.ballotHash ? handed : { receipt: own };
}
