// Sends a ballot exactly once: it stays in the browser's storage with its idempotency key until the outcome is known.
import { api, newIdempotencyKey } from "../../../../api/client";
import type { Problem } from "../../../../api/problem";
import type { Schemas } from "../../../../api/types";
import { isSameChoice } from "../../../../ballots/kinds";
import { readDraft, removeDraft, writeDraft } from "../../../../components/form/drafts";

/** A ballot that was sent and has no answer yet. */
export interface PendingBallot {
  /** The idempotency key, which is the same for every attempt. */
  key: string;
  choice: Schemas["Choice"];
  reason: string | null;
  /** The text of a secret ballot. Then `choice` has only its hash. */
  encrypted?: string;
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

/** If it throws and `isOutcomeUnknown`, send the same ballot again. */
export async function sendBallot(
  proposalId: string,
  sent: PendingBallot,
  name = proposalId,
  voterId: string | null = null,
  signal?: AbortSignal,
): Promise<Schemas["Receipt"]> {
  keepPendingBallot(name, sent);
  try {
    const { choice, reason, key, encrypted } = sent;
    const body = encrypted === undefined ? { choice, reason } : { encrypted };
    const path = { id: proposalId };
    const { data } = await api.put("/api/v1/proposals/{id}/ballot", { path, body, key, ...(signal && { signal }) });
    if (!(await isReceiptOf(data, proposalId, voterId, sent))) {
      throw new Error("The answer is not the receipt of this ballot");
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

/** Always true for an open ballot, whose receipt shows the choice. */
export async function isReceiptOf(
  receipt: Schemas["Receipt"],
  proposalId: string,
  voterId: string | null,
  { choice, encrypted }: PendingBallot,
): Promise<boolean> {
  return (
    encrypted === undefined ||
    (voterId !== null &&
      (await import("../../../../audit/own-receipt")).acceptReceipt(receipt, { proposalId, voterId, choice }))
  );
}

/** Whether an error leaves open if the ballot was stored. */
export function isOutcomeUnknown({ isTransient, status }: Problem): boolean {
  return isTransient || status === 500 || status === undefined;
}

export function clearPendingBallot(name: string): void {
  removeDraft(draftKey(name));
}

/** Whether a stored ballot is the one that was sent. */
export function matchesStoredBallot({ choice, reason }: PendingBallot, ballot: Schemas["MyBallot"] | null): boolean {
  return ballot !== null && isSameChoice(choice, ballot.choice) && reason === ballot.reason;
}
