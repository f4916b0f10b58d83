// Sends a ballot exactly once: it stays in the browser's storage with its idempotency key until the outcome is known.

import { api, newIdempotencyKey } from "../../../../api/client";
import type { Problem } from "../../../../api/problem";
import type { Schemas } from "../../../../api/types";
import { isSameChoice } from "../../../../ballots/kinds";
import { readDraft, removeDraft, writeDraft } from "../../../../components/form/drafts";
import { deviceStorage } from "../../../../storage";

/** A ballot that was sent and has no answer yet. */
export interface PendingBallot {
  /** The idempotency key, which is the same for every attempt. */
  key: string;
  choice: Schemas["Choice"];
  reason: string | null;
  /** The ciphertext of a secret ballot. `choice` then has only its hash. */
  encrypted?: string;
  /** Present if a wallet has signed it. It then needs no sign-in. */
  signed?: { voter: string; revision: number; signature: string };
  /** The represented member's id, if a proxy holder casts this ballot separately for them. */
  onBehalfOf?: string;
  /** The account id of the signing wallet. */
  voterId?: string;
}

export type CastBallot = Pick<Schemas["MyBallot"], "choice" | "reason" | "receipt">;

type SignedBallot = CastBallot & { voter: string; receiptSignature: string | null; keyFingerprint: string | null };

/** The last ballot that each wallet signed on this device, newest first. The API returns them only after a sign-in. */
export function signedBallots(proposalId: string): SignedBallot[] {
  return JSON.parse(deviceStorage.getItem(`signed-ballots/${proposalId}`) ?? "[]");
}

function keepSignedBallot(proposalId: string, ballot: SignedBallot): void {
  const others = signedBallots(proposalId).filter(({ voter }) => voter !== ballot.voter);
  deviceStorage.setItem(`signed-ballots/${proposalId}`, JSON.stringify([ballot, ...others]));
}

const draftKey = (name: string) => `sent-ballot/${name}`;

/** The ballot of an earlier visit that got no response, or null. `name` comes from `useBallotStorageKey`. */
export function readPendingBallot(name: string): PendingBallot | null {
  return readDraft<PendingBallot>(draftKey(name));
}

export function keepPendingBallot(name: string, sent: PendingBallot): void {
  writeDraft(draftKey(name), sent);
}

export function newPendingBallot(choice: Schemas["Choice"], reason: string): PendingBallot {
  return { key: newIdempotencyKey(), choice, reason: reason.trim() || null };
}

/** Sends a ballot and checks its receipt. If it throws and `isOutcomeUnknown`, send the same ballot again. */
export async function sendBallot(
  proposalId: string,
  sent: PendingBallot,
  name = proposalId,
  voterId: string | null = null,
  signal?: AbortSignal,
): Promise<Schemas["Receipt"]> {
  keepPendingBallot(name, sent);
  try {
    const { choice, reason, key, encrypted, signed, onBehalfOf } = sent;
    const body =
      encrypted === undefined
        ? { choice, reason, ...signed, ...(onBehalfOf && { onBehalfOf }) }
        : { encrypted, ...signed };
    const path = { id: proposalId };
    let headers = new Headers();
    const onHeaders = (received: Headers) => {
      headers = received;
    };
    const request = { path, body, key, onHeaders, ...(signal && { signal }) };
    const { data } = await api.put("/api/v1/proposals/{id}/ballot", request);
    if (!(await isReceiptOf(data, proposalId, sent.voterId ?? voterId, sent))) {
      throw new Error("The answer is not the receipt of this ballot");
    }
    if (signed) {
      keepSignedBallot(proposalId, {
        voter: signed.voter,
        choice: data.choice,
        reason,
        receipt: data,
        receiptSignature: headers.get("Receipt-Signature"),
        keyFingerprint: headers.get("Key-Fingerprint"),
      });
    }
    removeDraft(draftKey(name));
    return data;
  } catch (cause) {
    if (!isOutcomeUnknown(cause as Problem)) {
      removeDraft(draftKey(name));
    }
    throw cause;
  }
}

/** Whether a receipt belongs to the sent ballot. A non-secret choice is not compared: the receipt shows it. */
export async function isReceiptOf(
  receipt: Schemas["Receipt"],
  proposalId: string,
  voterId: string | null,
  { choice, encrypted, signed }: PendingBallot,
): Promise<boolean> {
  // The revision must match, because the wallet's next signature continues from it.
  if (signed && receipt.revision !== signed.revision) {
    return false;
  }
  return (
    encrypted === undefined ||
    (voterId !== null &&
      (await import("../../../../audit/own-receipt")).acceptReceipt(receipt, { proposalId, voterId, choice }))
  );
}

/** Whether the ballot may be stored despite the error. 424 is retried too, to keep a contract wallet's signatures. */
export function isOutcomeUnknown({ isTransient, status }: Problem): boolean {
  return isTransient || status === 424 || status === 500 || status === undefined;
}

export function clearPendingBallot(name: string): void {
  removeDraft(draftKey(name));
}

export function matchesStoredBallot({ choice, reason, voterId }: PendingBallot, ballot: CastBallot | null): boolean {
  return (
    ballot !== null &&
    (!voterId || voterId === ballot.receipt.voterId) &&
    isSameChoice(choice, ballot.choice) &&
    reason === ballot.reason
  );
}
