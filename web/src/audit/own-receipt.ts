// Stores the voter's receipt on this device, after comparing it with the ballot that was sent. A receipt does not
// reveal a secret choice, so without this copy the platform could later return the receipt of another ballot.

import type { Schemas } from "../api/types";
import { canonicalJson } from "../crypto/canonical-json";
import { deviceStorage } from "../storage";
import { hasValidHash, type KeptReceipt } from "./receipt";

type Receipt = Schemas["Receipt"];
type Cast = Pick<Receipt, "proposalId" | "voterId">;

const storageKey = ({ proposalId, voterId }: Cast) => `receipt/${voterId}/${proposalId}`;

/** Stores the receipt if it matches the sent ballot. Returns whether it matches. */
export async function acceptReceipt(receipt: Receipt, sent: Cast & Pick<Receipt, "choice">): Promise<boolean> {
  const isOfSent =
    storageKey(receipt) === storageKey(sent) && canonicalJson(receipt.choice) === canonicalJson(sent.choice);
  if (!isOfSent || !(await hasValidHash(receipt))) {
    return false;
  }
  deviceStorage.setItem(storageKey(sent), JSON.stringify(receipt));
  return true;
}

/** Returns the platform's receipt, unless this device has stored a different one. */
export function preferOwnReceipt(handed: KeptReceipt | null, cast: Cast): KeptReceipt | null {
  const own: Receipt | null = JSON.parse(deviceStorage.getItem(storageKey(cast)) ?? "null");
  return own === null || own.ballotHash === handed?.receipt.ballotHash ? handed : { receipt: own };
}
