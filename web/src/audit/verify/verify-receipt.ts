// Verifies a voter's receipt: against the archive of a decided vote, or against the log while the vote runs.
import { canonicalJson } from "../../crypto/canonical-json";
import { checkInclusion, fetchInclusion } from "../log/inclusion";
import { isReceiptSigned } from "../log/note";
import { fetchKeys } from "../log/public-log";
import { hasValidHash, type KeptReceipt, labelHash } from "../receipt";
import type { Findings } from "./findings";
import type { VerifiedVote } from "./verify-vote";

/** Whether the receipt is unchanged, belongs to this vote, and has a valid signature if it has one. */
export async function isGenuineReceipt(
  { receipt, receiptSignature }: KeptReceipt,
  vote: { id: string; rulesHash: string | null },
  findings: Findings,
): Promise<boolean> {
  const isSigned = async (signature: string) => isReceiptSigned(canonicalJson(receipt), signature, await fetchKeys());
  return (
    findings.require(await hasValidHash(receipt), "receipt-changed") &&
    findings.require(receipt.proposalId === vote.id && receipt.rulesHash === vote.rulesHash, "receipt-other") &&
    (!receiptSignature || findings.require(await isSigned(receiptSignature), "receipt-signature"))
  );
}

/** Whether the receipt's ballot was counted, or replaced by a later one of the same voter. */
export function receiptStatusInResult(
  { receipt, keyFingerprint }: KeptReceipt,
  { counted, entries, isLogged }: VerifiedVote,
  findings: Findings,
): "counted" | "replaced" {
  const last = counted.get(receipt.voterId);
  const isReplaced = last !== undefined && last.revision > receipt.revision;
  const isKnown = (!isLogged && !keyFingerprint) || entries.numbers.has(receipt.ballotHash);
  findings.require(isKnown && (isReplaced || last?.ballotHash === receipt.ballotHash), "receipt-uncounted");
  return isReplaced ? "replaced" : "counted";
}

/** Whether the log has the receipt's ballot yet, preceded by the label that names its voter. */
export async function receiptStatusInLog(
  { receipt }: KeptReceipt,
  findings: Findings,
): Promise<"logged" | "unlabelled" | "unlogged"> {
  const ballot = await fetchInclusion(receipt.proposalId, receipt.ballotHash);
  if (ballot === null) {
    return "unlogged";
  }
  const label = await fetchInclusion(receipt.proposalId, await labelHash(receipt));
  for (const found of [ballot, label]) {
    const fault = found && (await checkInclusion(found));
    findings.require(fault === null, fault ?? "forked");
  }
  return label?.position === ballot.position - 1 ? "logged" : "unlabelled";
}
