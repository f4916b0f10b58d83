// The context that says who votes on this page: the signed-in user, a guest, or the holder of a personal link.
import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Schemas } from "../../../api/types";

/** A person who is not signed in, and votes by the personal link of a mail. */
export interface LinkVoter {
  id: string;
  space: Pick<Schemas["Space"], "name" | "visibility">;
}

export interface Voter {
  /** Null for guests. */
  id: string | null;
  /** Null until it is loaded. Link voters get no slug. */
  space: (LinkVoter["space"] & { slug?: string }) | null;
  /**
   * Whether the voter has only a link. Its access token can only read this proposal, its tally and the voter's entry,
   * and cast the ballot, so make no other requests.
   */
  hasOnlyLink: boolean;
  /** In a meeting, the member who holds the voter's proxy. Has the name, because link voters cannot look it up. */
  holder?: { id: string; name: string } | null | undefined;
}

export const VoterContext = createContext<Voter>({ id: null, space: null, hasOnlyLink: false });

export const useVoter = (): Voter => useContext(VoterContext);

/** The storage key of a voter's ballot. Drafts are stored per account, so link voters add their own id. */
export function useBallotStorageKey(proposalId: string): string {
  return ballotStorageKey(proposalId, useVoter());
}

export function ballotStorageKey(proposalId: string, { id, hasOnlyLink }: Omit<Voter, "space">): string {
  return hasOnlyLink ? `${proposalId}/${id}` : proposalId;
}
