import { api, newKey } from "../../../api/client";
import type { Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { isSameChoice } from "../../../ballots/kinds";
import { readDraft, removeDraft, writeDraft } from "../../../parts/form/drafts";

/** A ballot that was sent and has no answer yet. */
export interface Sent {
  /** The same for every attempt, so that the server stores it once. */
  key: string;
  choice: Schemas["Choice"];
  reason: string | null;
}

/** It is kept in the browser until there is an answer, so that a reload or a closed window leaves no doubt. */
const placeOf = (name: string) => `sent-ballot/${name}`;

/** The ballot of an earlier visit that never got an answer; null if there is none. `name` is from `useBallotName`. */
export function unanswered(name: string): Sent | null {
  return readDraft<Sent>(placeOf(name));
}

export function prepare(choice: Schemas["Choice"], reason: string): Sent {
  return { key: newKey(), choice, reason: reason.trim() || null };
}

/** Sends a ballot. What it throws with `isPassing` leaves open whether it was stored: send the same again. */
export async function send(proposalId: string, sent: Sent, name = proposalId): Promise<Schemas["Receipt"]> {
  writeDraft(placeOf(name), sent);
  try {
    const { choice, reason, key } = sent;
    const path = { id: proposalId };
    const { data } = await api.put("/api/v1/proposals/{id}/ballot", { path, body: { choice, reason }, key });
    removeDraft(placeOf(name));
    return data;
  } catch (cause) {
    if (!isOpen(cause as Problem)) {
      removeDraft(placeOf(name));
    }
    throw cause;
  }
}

/** Whether an error leaves open if the ballot was stored. */
export function isOpen({ isPassing, status }: Problem): boolean {
  return isPassing || status === 500 || status === undefined;
}

export function forget(name: string): void {
  removeDraft(placeOf(name));
}

/** Whether a stored ballot is the one that was sent. */
export function isStored({ choice, reason }: Sent, ballot: Schemas["MyBallot"] | null): boolean {
  return ballot !== null && isSameChoice(choice, ballot.choice) && reason === ballot.reason;
}
