// Sends a member's ballots in one meeting. The outbox outlives the forms, so it retries a ballot and shows the outcome
// even after the chair has moved on.
import { api } from "../../../api/client";
import { pause } from "../../../api/http/stream";
import { withTimeout } from "../../../api/http/timeout";
import { Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { removeDraft } from "../../../components/form/drafts";
import { Store } from "../../../store";
import {
  clearPendingBallot,
  isOutcomeUnknown,
  isReceiptOf,
  keepPendingBallot,
  matchesStoredBallot,
  type PendingBallot,
  readPendingBallot,
  sendBallot,
} from "../../proposal/vote/cast/send-ballot";
import { ballotStorageKey } from "../../proposal/vote/voter-context";
import { parseSlot, slotOf } from "./slots";

const RESPONSE_TIMEOUT_MS = 10_000;
const RETRY_DELAY_MS = 2000;

export interface BallotState {
  stored?: Pick<Schemas["MyBallot"], "choice" | "reason" | "receipt"> | null;
  /** Sent, and not answered yet. */
  pending?: PendingBallot | null;
  /** Whether an attempt to send it has failed. */
  isDelayed?: boolean;
  /** Why the last ballot was not counted. */
  refusal?: Problem | null;
  hasNoVote?: boolean;
  /** The member's entry in the electorate; null if there is none, and missing until it is read. */
  voter?: Schemas["VoterView"] | null;
}

/** Sends ballots and tracks their state. Each `id` is a slot: the key of one ballot, from {@link slotOf}. */
export class BallotOutbox {
  readonly ballots = new Store<Readonly<Record<string, BallotState>>>({});
  private readonly stopped = new AbortController();
  /** The server limits the concurrent ballots of one account, so they are sent in turn. */
  private queue: Promise<unknown> = Promise.resolve();
  private readonly loaded = new Set<string>();
  /** By vote id: a promise that resolves when all ballots for proxy givers have been sent. */
  private readonly forGivers = new Map<string, Promise<unknown>>();

  constructor(private readonly voter: { id: string; hasOnlyLink: boolean }) {}

  /** Stops all requests and retries. Pending ballots stay in the browser's storage for the next visit. */
  stop(): void {
    this.stopped.abort();
  }

  /** Sends the ballot, and retries with the same idempotency key until the server answers. */
  async cast(id: string, pending: PendingBallot): Promise<void> {
    if (this.stateOf(id).pending) {
      return;
    }
    keepPendingBallot(this.storageKeyOf(id), pending);
    this.update(id, { pending, refusal: null, isDelayed: !navigator.onLine });
    await this.sendGiversFirst(id, pending);
  }

  /** Whether an earlier visit has left a ballot without an answer. */
  hasUnanswered(id: string): boolean {
    return readPendingBallot(this.storageKeyOf(id)) !== null;
  }

  /** Loads the stored ballot. Resends or resolves a ballot that an earlier visit left pending. */
  async load(id: string): Promise<void> {
    this.loaded.add(id);
    if (this.stateOf(id).pending) {
      return;
    }
    const left = readPendingBallot(this.storageKeyOf(id));
    this.update(id, { pending: left, isDelayed: left !== null });
    const stored = await this.readStored(id);
    const slots = (this.stateOf(id).voter?.received ?? []).map(({ ownerId }) => slotOf(id, ownerId));
    await Promise.all(slots.filter((slot) => this.hasUnanswered(slot)).map((slot) => this.load(slot)));
    if (left === null || this.stopped.signal.aborted) {
      return;
    }
    if (stored === null) {
      await this.sendGiversFirst(id, left);
    } else {
      // Do not resend: the stored ballot may be a newer one from another device.
      this.settle(id, (await this.isStored(id, left, stored)) ? null : new Problem("no-answer", 0, "not stored"));
    }
  }

  async loadOnce(id: string): Promise<void> {
    if (!this.loaded.has(id)) {
      await this.load(id);
    }
  }

  dismiss(id: string): void {
    this.update(id, { refusal: null });
  }

  /** Sends ballots for proxy givers first. Otherwise the member's own would cast their weight, perhaps finally. */
  private async sendGiversFirst(id: string, ballot: PendingBallot): Promise<void> {
    const { voteId, giverId } = parseSlot(id);
    const before = this.forGivers.get(voteId);
    if (giverId) {
      const sent = this.send(id, { ...ballot, onBehalfOf: giverId });
      this.forGivers.set(voteId, Promise.all([before, sent]));
      await sent;
    } else {
      await before;
      await this.send(id, ballot);
    }
  }

  private async send(id: string, ballot: PendingBallot): Promise<void> {
    const { voteId } = parseSlot(id);
    const send = (signal: AbortSignal) => sendBallot(voteId, ballot, this.storageKeyOf(id), this.voter.id, signal);
    try {
      const receipt = await this.withRetries(id, () => this.enqueue(() => this.requestWithTimeout(send)));
      this.update(id, { stored: { choice: receipt.choice, reason: null, receipt } });
      this.settle(id, null);
    } catch (refusal) {
      // An earlier attempt may have arrived before the vote closed or the member left.
      const stored = await this.readStored(id);
      if (!this.stopped.signal.aborted) {
        if (ballot.onBehalfOf && stored === null && hasGiverVoted(refusal as Problem)) {
          this.update(id, { stored: null, hasNoVote: true });
        }
        this.settle(id, stored && (await this.isStored(id, ballot, stored)) ? null : (refusal as Problem));
      }
    }
  }

  private async readStored(id: string): Promise<Schemas["MyBallot"] | null> {
    const { voteId, giverId } = parseSlot(id);
    const path = { id: voteId };
    const read = (signal: AbortSignal) => api.get("/api/v1/proposals/{id}/ballot/status", { path, signal });
    const status = await this.withRetries(id, () => this.requestWithTimeout(read)).catch(() => null);
    const { voter, ballot = null, forGivers } = status?.data ?? {};
    if (voter !== undefined) {
      this.update(voteId, { voter });
    }
    this.applyIfNewer(voteId, { stored: ballot, hasNoVote: voter === null || voter?.weight === "0" });
    for (const stored of forGivers ?? []) {
      this.applyIfNewer(slotOf(voteId, stored.voterId), { stored });
    }
    return giverId ? (forGivers?.find(({ voterId }) => voterId === giverId) ?? null) : ballot;
  }

  /** Applies a loaded state unless it is stale: a slow response must not hide a newer ballot. */
  private applyIfNewer(id: string, read: BallotState): void {
    if ((read.stored?.receipt.revision ?? 0) >= (this.stateOf(id).stored?.receipt.revision ?? 0)) {
      this.update(id, read);
    }
  }

  private async isStored(id: string, sent: PendingBallot, stored: Schemas["MyBallot"]): Promise<boolean> {
    return matchesStoredBallot(sent, stored) && isReceiptOf(stored.receipt, id, this.voter.id, sent).catch(() => false);
  }

  private settle(id: string, refusal: Problem | null): void {
    clearPendingBallot(this.storageKeyOf(id));
    if (refusal === null) {
      removeDraft(`ballot/${this.storageKeyOf(id)}`);
    }
    this.update(id, { pending: null, isDelayed: false, refusal });
  }

  private async withRetries<T>(id: string, request: () => Promise<T>): Promise<T> {
    const { signal } = this.stopped;
    for (;;) {
      try {
        return await request();
      } catch (cause) {
        if (signal.aborted || !isOutcomeUnknown(cause as Problem)) {
          throw cause;
        }
        this.update(id, { isDelayed: !!this.stateOf(id).pending });
        await pause(Math.max(((cause as Problem).retryAfter ?? 0) * 1000, RETRY_DELAY_MS), signal);
      }
    }
  }

  /** Runs a request with a timeout. Rejects after `stop`, when another user may be signed in. */
  private requestWithTimeout<T>(request: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { signal } = this.stopped;
    return signal.aborted ? Promise.reject(new Error("stopped")) : withTimeout(RESPONSE_TIMEOUT_MS, signal, request);
  }

  private enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.queue.then(work, work);
    this.queue = result;
    return result;
  }

  private storageKeyOf(id: string): string {
    return ballotStorageKey(id, this.voter);
  }

  private stateOf(id: string): BallotState {
    return this.ballots.value[id] ?? {};
  }

  private update(id: string, change: BallotState): void {
    this.ballots.set({ ...this.ballots.value, [id]: { ...this.stateOf(id), ...change } });
  }
}

/** Whether the giver has voted in person. Unlike a refused change, that refusal has no `revision`. */
const hasGiverVoted = ({ code, extensions }: Problem) => code === "already-voted" && !("revision" in extensions);
