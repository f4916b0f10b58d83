// Verifies a voter's receipt: against the archive of a decided vote, or against the log while the vote runs.
import type { Problem } from "../../api/problem";
import { canonicalJson } from "../canonical-json";
import { fromBase64, isCheckpointSigned, isReceiptSigned, parseCheckpoint, toBase64 } from "../log/note";
import { fetchKeys, fetchLog } from "../log/public-log";
import { continueLog } from "../log/remembered";
import { entryHash } from "../log/tree";
import { nodeHash } from "../merkle";
import { hasValidHash, type KeptReceipt } from "../receipt";
import type { Hash } from "../sha256";
import type { Findings } from "./findings";
import type { VerifiedVote } from "./verify-vote";

/** Whether it is unchanged, of this vote, and signed by the platform if it has a signature. */
export async function isGenuine(
  { receipt, receiptSignature }: KeptReceipt,
  vote: { id: string; rulesHash: string | null },
  findings: Findings,
): Promise<boolean> {
  const isSigned = async (signature: string) => isReceiptSigned(canonicalJson(receipt), signature, await fetchKeys());
  return (
    findings.require(await hasValidHash(receipt), "receipt-changed") &&
    findings.require(receipt.proposalId === vote.id && receipt.rulesHash === vote.rulesHash, "receipt-other") &&
    (!receiptSignature || findings.requireSigned(await isSigned(receiptSignature), "receipt-signature"))
  );
}

/** Whether its ballot has counted, or a later one of the same voter. */
export function placeInResult(
  { receipt }: KeptReceipt,
  { counted, entries, isLogged }: VerifiedVote,
  findings: Findings,
): "counted" | "replaced" {
  const last = counted.get(receipt.voterId);
  const isReplaced = last !== undefined && last.revision > receipt.revision;
  const isKnown = !isLogged || entries.numbers.has(receipt.ballotHash);
  findings.require(isKnown && (isReplaced || last?.ballotHash === receipt.ballotHash), "receipt-uncounted");
  return isReplaced ? "replaced" : "counted";
}

/** Whether the log has its ballot yet. */
export async function placeInLog({ receipt }: KeptReceipt, findings: Findings): Promise<"logged" | "unlogged"> {
  const response = await fetchLog(`proof/${receipt.proposalId}/${receipt.ballotHash}`).catch((problem: Problem) =>
    problem.status === 404 ? null : Promise.reject(problem),
  );
  if (response === null) {
    return "unlogged";
  }
  const [, index, path = "", note] = /^.+\nindex (\d+)\n((?:.+\n)*)\n([\s\S]+)$/.exec(await response.text()) ?? [];
  const checkpoint = parseCheckpoint(note ?? "");
  const leaf = await entryHash(receipt.proposalId, receipt.ballotHash);
  const siblings = path.split("\n").slice(0, -1).map(fromBase64);
  const root = await rootOfPath(leaf, Number(index), checkpoint.size, siblings);
  if (
    findings.require(root !== null && toBase64(root) === checkpoint.root, "entries") &&
    findings.requireSigned(await isCheckpointSigned(checkpoint, await fetchKeys()), "signature")
  ) {
    const fault = await continueLog(checkpoint);
    findings.require(fault === null, fault ?? "forked");
  }
  return "logged";
}

/** The root that follows from an audit path; null if its length does not fit. */
async function rootOfPath(leaf: Hash, index: number, size: number, path: Hash[]): Promise<Hash | null> {
  let hash = leaf;
  for (let [at, last] = [index, size - 1]; last > 0; [at, last] = [Math.floor(at / 2), Math.floor(last / 2)]) {
    // The last node of a level can be without a sibling.
    if (at % 2 === 1 || at < last) {
      const sibling = path.shift();
      if (sibling === undefined) {
        return null;
      }
      hash = await (at % 2 === 1 ? nodeHash(sibling, hash) : nodeHash(hash, sibling));
    }
  }
  return index < size && path.length === 0 ? hash : null;
}
