// Finds the signed-in user's membership in a space.
import { useEffect } from "preact/hooks";
import { useStore } from "../store";
import { account } from "./account/session";
import { useList } from "./queries";
import type { Schemas } from "./types";

export interface Membership {
  /** Null for guests and non-members, and while loading. */
  member: Schemas["OwnSpace"] | null;
  isKnown: boolean;
  /** Call it after joining or leaving. */
  reload(): void;
}

export function useMembership(idOrSlug: string): Membership {
  const user = useStore(account);
  const mine = useList(user && "/api/v1/users/me/spaces");
  const member = mine.data?.find(({ space }) => hasIdOrSlug(space, idOrSlug)) ?? null;
  const { hasMore, isLoadingMore, problem, loadMore, reload } = mine;
  const needsNextPage = member === null && hasMore && !isLoadingMore && problem === null;
  useEffect(() => {
    // Loads further pages until the space is found. A page has a hundred spaces, so this is rare.
    if (needsNextPage) {
      loadMore();
    }
  });
  // If the request fails, the page is shown as to a non-member.
  const isKnown = user === null || member !== null || problem !== null || (mine.data !== null && !hasMore);
  return { member, isKnown, reload };
}

export function hasIdOrSlug({ id, slug }: { id: string; slug: string }, idOrSlug: string): boolean {
  return id === idOrSlug || slug === idOrSlug.toLowerCase();
}
