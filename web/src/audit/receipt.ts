// Parses and verifies the receipt of a ballot.
import type { Schemas } from "../api/types";
import { canonicalJson } from "../crypto/canonical-json";
import { sha256Hex } from "../crypto/sha256";

/** A receipt as a voter has kept it. */
export interface KeptReceipt {
  receipt: Schemas["Receipt"];
  receiptSignature?: string | null;
  keyFingerprint?: string | null;
}

/** Parses a receipt file, with or without its signature, in UTF-8 or UTF-16. Returns null if it is no receipt. */
export async function readReceipt(saved: Blob): Promise<KeptReceipt | null> {
  const bytes = new Uint8Array(await saved.arrayBuffer());
  const text = new TextDecoder(bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8").decode(bytes);
  try {
    const file = JSON.parse(text);
    const kept = "receipt" in file ? file : { receipt: file, receiptSignature: null };
    const needed = ["proposalId", "voterId", "choice", "weight", "rulesHash", "nonce", "castAt", "ballotHash"];
    return needed.every((name) => name in kept.receipt) ? kept : null;
  } catch {
    return null;
  }
}

const HASHED_FIELDS =
  /^castAt,(castBy,(?!.*signature))?choice,nonce,proposalId,reasonHash,revision,rulesHash,((signatureBlock,)?signatureHash,)?voterId,weight$/;

/** Whether the receipt's hash matches its content. Extra fields fail, or a log record could pass as a receipt. */
export async function hasValidHash({ ballotHash, ...ballot }: Schemas["Receipt"]): Promise<boolean> {
  return (
    HASHED_FIELDS.test(Object.keys(ballot).sort().join()) && (await sha256Hex(canonicalJson(ballot))) === ballotHash
  );
}

/** The hash of the ballot's label: the log record just before the ballot, which names its voter. */
export async function labelHash(receipt: Schemas["Receipt"]): Promise<string> {
  const { ballotHash, castBy, proposalId, revision, nonce, voterId } = receipt;
  const salt = (await sha256Hex(`label ${nonce}`)).slice(0, 32);
  const label = { kind: "BALLOT", ballotHash, proposalId, revision: String(revision), salt, voterId };
  return sha256Hex(canonicalJson({ ...label, ...(castBy && { castBy }) }));
}
