// Parses and verifies the receipt of a ballot.
import type { Schemas } from "../api/types";
import { canonicalJson } from "./canonical-json";
import { sha256Hex } from "./sha256";

/** A receipt as a voter has kept it. */
export interface KeptReceipt {
  receipt: Schemas["Receipt"];
  receiptSignature?: string | null;
}

/** Reads a receipt, alone or beside its signature. Returns null if the text is neither. */
export function parseReceipt(text: string): KeptReceipt | null {
  try {
    const file = JSON.parse(text);
    const { receipt, receiptSignature } = "receipt" in file ? file : { receipt: file, receiptSignature: null };
    const needed = ["proposalId", "voterId", "choice", "weight", "rulesHash", "nonce", "castAt", "ballotHash"];
    return needed.every((name) => name in receipt) ? { receipt, receiptSignature } : null;
  } catch {
    return null;
  }
}

/** Whether the receipt's hash matches its content. */
export async function hasValidHash({ ballotHash, ...ballot }: Schemas["Receipt"]): Promise<boolean> {
  return (await sha256Hex(canonicalJson(ballot))) === ballotHash;
}
