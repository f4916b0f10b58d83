// Looks for the ballot of a receipt in an archive. It needs no network.
import { isReceiptSigned } from "../../../audit/log/note";
import { hasValidHash, type KeptReceipt } from "../../../audit/receipt";
import { nestedArchive } from "../../../audit/register/roll";
import { Archive, type ArchiveSource } from "../../../audit/verify/files/archive";
import { Findings } from "../../../audit/verify/findings";
import type { ShownVote } from "../../../audit/verify/records";
import { receiptStatusInResult } from "../../../audit/verify/verify-receipt";
import { canonicalJson } from "../../../crypto/canonical-json";

export interface ReceiptLookup {
  findings: Findings;
  vote: ShownVote;
  /** Whether the ballot was counted, or replaced by a later one. Null if the receipt is not genuine. */
  place: "counted" | "replaced" | null;
}

/** Null if the archive has no result of the receipt's vote. */
export async function findReceiptInArchive(kept: KeptReceipt, source: ArchiveSource): Promise<ReceiptLookup | null> {
  const { receipt, receiptSignature } = kept;
  const { readVote, verifyArchive } = await import("../../../audit/verify/verify-vote");
  const archive = await Archive.open(source);
  const voteArchive = archive.votes.includes(receipt.proposalId)
    ? await nestedArchive(archive, receipt.proposalId)
    : source;
  const vote = (await Archive.open(voteArchive)).has("vote.json") ? await readVote(voteArchive) : null;
  if (vote?.id !== receipt.proposalId) {
    return null;
  }
  const { read, findings: ofVote } = await verifyArchive(voteArchive, vote, () => {});
  const keys = await archive.allLines("keys.txt");
  const findings = new Findings();
  const isGenuine =
    findings.require(ofVote.wrong.size === 0, "receipt-vote") &&
    findings.require(await hasValidHash(receipt), "receipt-changed") &&
    findings.require(receipt.rulesHash === vote.result.rulesHash, "receipt-other") &&
    (!receiptSignature ||
      findings.require(await isReceiptSigned(canonicalJson(receipt), receiptSignature, keys), "receipt-signature"));
  return { findings, vote, place: isGenuine && read ? receiptStatusInResult(kept, read, findings) : null };
}
