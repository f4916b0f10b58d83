// Parses and verifies the receipt of a ballot.
import type { Schemas } from "../api/types";
import { canonicalJson } from "./canonical-json";
import { sha256Hex } from "./sha256";

/** A receipt as a voter has kept it. */
export interface KeptReceipt {
  receipt: Schemas["Receipt"];
  receiptSignature?: string | null;
}

/** Reads a receipt, alone or beside its signature, also in the UTF-16 of Windows. Returns null if it is neither. */
export async function readReceipt(saved: Blob): Promise<KeptReceipt | null> {
  const bytes = new Uint8Array(await saved.arrayBuffer());
  const text = new TextDecoder(bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8").decode(bytes);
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
