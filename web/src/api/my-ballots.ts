// Caches in which votes the user has cast a ballot, and which still await one, to save requests on later pages.
import { account } from "./account/session";
import type { Schemas } from "./types";

type Pending = Schemas["PagePendingVote"];

/** How long "not voted" is cached. Ballots cast on other devices can be missed during this time. */
const NOT_VOTED_TTL_MS = 600_000;
const PENDING_TTL_MS = 300_000;
const OPEN_STATES = ["PENDING", "ACTIVE", "TALLYING", "HELD"];

const voted = new Map<string, { hasBallot: boolean; until: number }>();
let pending: { page: Pending; until: number } | null = null;

function forgetAll(): void {
  voted.clear();
  pending = null;
}
account.watch(forgetAll);
// The user may have voted elsewhere while the tab was hidden.
globalThis.document?.addEventListener("visibilitychange", forgetAll);

/** Caches the `voted` flags. Pass only summaries loaded for this user, not the ones that all members share. */
export function cacheVotedFlags(summaries: readonly Schemas["VoteSummary"][]): void {
  for (const { proposalId, state, voted: hasBallot } of summaries) {
    const isFinal = hasBallot || !OPEN_STATES.includes(state);
    voted.set(proposalId, { hasBallot, until: isFinal ? Infinity : Date.now() + NOT_VOTED_TTL_MS });
  }
}

/** Whether the user has a ballot. Undefined if unknown or, with `isFinal`, if the cached value can still change. */
export function hasVoted(id: string, isFinal = false): boolean | undefined {
  const known = voted.get(id);
  return known && known.until > (isFinal ? Number.MAX_VALUE : Date.now()) ? known.hasBallot : undefined;
}

export function cachePendingVotes(page: Pending): void {
  pending = { page, until: Date.now() + PENDING_TTL_MS };
}

/** The open votes that await the user's ballot; null if they are not known. */
export function cachedPendingVotes(): Pending | null {
  if (pending === null || pending.until < Date.now()) {
    return null;
  }
  return { ...pending.page, items: pending.page.items.filter(({ endsAt }) => Date.parse(endsAt) > Date.now()) };
}

/** Updates the caches after this tab has sent a ballot. `isStored` says whether the server accepted it. */
export function updateAfterBallot(id: string, isStored: boolean): void {
  voted.delete(id);
  if (pending !== null && isStored) {
    pending.page = { ...pending.page, items: pending.page.items.filter(({ proposalId }) => proposalId !== id) };
  }
}
