// Prefetches the data and the first picture of a page while its code is still loading. Signed-in people get all
// data of a page with one request.
import { account } from "../api/account/session";
import { api, offlineCachedAt } from "../api/client";
import { providePeople } from "../api/lookups";
import { cachePendingVotes, cacheVotedFlags } from "../api/my-ballots";
import { clearPrefetched, prefetch, provideResponse } from "../api/queries";
import { provideSummaries } from "../api/summaries";
import type { ResponseBody, Schemas } from "../api/types";
import { COVER_SIZES, preloadPicture } from "../components/picture/preload";
import { formatTime } from "../i18n/dates";
import { currentPage, isNavigating, type PageProps } from "./router";

/** A picture within the first 600 characters may be above the fold. */
const EARLY_PICTURE = /^.{0,600}?\]\(\/images\/([\w-]+)/s;

/** The parts of a `/api/v1/pages` response. Each is what a separate API endpoint would return. */
interface Parts {
  votes?: Schemas["VoteOverview"];
  meetings?: ResponseBody<"get", "/api/v1/meetings">;
  overview?: Schemas["SpaceOverview"];
  proposals?: ResponseBody<"get", "/api/v1/proposals">;
  summaries?: ResponseBody<"get", "/api/v1/vote-summaries">;
  proposal?: Schemas["Proposal"];
  comments?: ResponseBody<"get", "/api/v1/proposals/{id}/comments">;
  result?: ResponseBody<"get", "/api/v1/proposals/{id}/result">;
  people?: ResponseBody<"get", "/api/v1/users">;
  unread?: ResponseBody<"get", "/api/v1/notifications">;
}

/**
 * Requests all data of a page, and returns a getter for its parts. A missing part is undefined, and `useGet` then
 * requests it separately. The same holds if the request fails, as with an older gateway; only the main part rethrows
 * overload and server errors.
 */
function loadPage(ask: (query: { unread: true | undefined }) => Promise<{ data: unknown }>) {
  const isFirst = currentPage.value === null;
  const page = ask({ unread: isFirst || undefined }).then(({ data }) => {
    const parts = data as Parts;
    providePeople(parts.people?.items ?? []);
    return parts;
  });
  const part = <K extends keyof Parts>(name: K, isMain = false): Promise<Parts[K] | undefined> =>
    page.then(
      (parts) => parts[name],
      (problem) => (isMain && problem.status >= 429 ? Promise.reject(problem) : undefined),
    );
  if (isFirst) {
    void provideResponse(part("unread"), "/api/v1/notifications", { query: { limit: 1, unread: true } });
  }
  return part;
}

export async function prefetchStart(): Promise<void> {
  if (account.value === null) {
    await prefetch("/api/v1/showcase");
    return;
  }
  const part = loadPage((query) => api.get("/api/v1/pages/start", { query }));
  void part("votes").then((votes) => {
    if (votes && offlineCachedAt.value === null) {
      cacheVotedFlags(votes.summaries);
      if (!votes.pending.nextCursor) {
        cachePendingVotes(votes.pending);
      }
    }
  });
  void provideResponse(part("meetings"), "/api/v1/meetings", { query: { mine: true } });
  await provideResponse(part("votes", true), "/api/v1/users/me/vote-overview");
}

export async function prefetchProposal({ id = "" }: PageProps["params"]): Promise<void> {
  // Warm up date formatting, which is slow the first time, while the browser waits for the page's code.
  setTimeout(() => formatTime(new Date()));
  const path = { id };
  if (account.value === null) {
    // Only for guests: a member's proposal can be in a private space, whose pictures need signed URLs.
    preloadPicture(EARLY_PICTURE.exec((await prefetch("/api/v1/proposals/{id}", { path }))?.body ?? "")?.[1]);
    return;
  }
  const part = loadPage((query) => api.get("/api/v1/pages/proposals/{id}", { path, query }));
  void provideResponse(part("comments"), "/api/v1/proposals/{id}/comments", { path, query: { limit: 50 } });
  void provideResponse(part("result"), "/api/v1/proposals/{id}/result", { path });
  // Ignores a response for another proposal: voters, trustees and auditors identify a vote by its URL.
  const named = part("proposal", true).then((found) => (found?.id === id.toLowerCase() ? found : undefined));
  const proposal = await provideResponse(named, "/api/v1/proposals/{id}", { path });
  if (proposal) {
    void provideResponse(part("overview"), "/api/v1/spaces/{idOrSlug}/overview", {
      path: { idOrSlug: proposal.spaceId },
    });
  }
}

export async function prefetchSpace({ slug = "" }: PageProps["params"]): Promise<void> {
  const path = { idOrSlug: slug };
  const part = account.value && loadPage((query) => api.get("/api/v1/pages/spaces/{idOrSlug}", { path, query }));
  if (part) {
    provideSummaries(part("summaries").then((list) => list?.items));
  }
  const overview = await (part
    ? provideResponse(part("overview", true), "/api/v1/spaces/{idOrSlug}/overview", { path })
    : prefetch("/api/v1/spaces/{idOrSlug}/overview", { path }));
  const space = overview?.space;
  if (space && part) {
    void provideResponse(part("proposals"), "/api/v1/proposals", { query: { spaceId: space.id, sort: "current" } });
    void provideResponse(part("meetings"), "/api/v1/meetings", { query: { mine: true } });
  }
  if (space && space.visibility !== "PRIVATE") {
    preloadPicture(space.cover, COVER_SIZES);
  }
}

// Data prefetched for one page must not be shown on a later one.
isNavigating.watch((begins) => {
  if (begins) {
    clearPrefetched();
    provideSummaries(Promise.resolve([]));
  }
});
