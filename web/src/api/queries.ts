// Hooks that load data for a page, `useGet` and `useList`, with a small cache and prefetching.
import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import type { Loaded, LoadedList } from "../loaded";
import { useStore } from "../store";
import { account, linkAccess } from "./account/session";
import { type ApiResponse, api } from "./client";
import { Problem } from "./problem";
import type { Arguments, PathOf, Paths, RequestInput, ResponseBody } from "./types";

/** The latest responses, so that going back shows a page at once. */
const cache = new Map<string, ApiResponse<unknown>>();
const MAX_CACHED = 60;
account.watch(() => cache.clear());

function putInCache(name: string, answer: ApiResponse<unknown>): void {
  cache.delete(name);
  cache.set(name, answer);
  if (cache.size > MAX_CACHED) {
    cache.delete(cache.keys().next().value ?? "");
  }
}

type Get<P extends keyof Paths> = Arguments<RequestInput<"get", P>>;

/** Requests that were started before their page was rendered. */
const prefetched = new Map<string, Promise<ApiResponse<unknown> | null>>();
account.watch(() => prefetched.clear());

/**
 * Starts a request that a page is about to make with `useGet`. Returns the cached response if there is one, else the
 * new one, or null if it fails.
 */
export function prefetch<P extends PathOf<"get"> & keyof Paths>(
  path: P,
  ...input: Get<P>
): Promise<ResponseBody<"get", P> | null> {
  return registerPrefetch(cacheKey(path, input), api.get(path, ...input));
}

/** Like `prefetch`, for data that arrives with another request. If it is undefined, `useGet` sends its own request. */
export function provideResponse<P extends PathOf<"get"> & keyof Paths>(
  answer: Promise<ResponseBody<"get", P> | undefined>,
  path: P,
  ...input: Get<P>
): Promise<ResponseBody<"get", P> | null> {
  return registerPrefetch(
    cacheKey(path, input),
    answer.then((data) => (data === undefined ? null : { data, etag: null })),
  );
}

/** Discards the prefetched responses that no page has used. */
export function clearPrefetched(): void {
  prefetched.clear();
}

async function registerPrefetch<T>(name: string, pendingResponse: Promise<ApiResponse<T> | null>): Promise<T | null> {
  prefetched.set(name, pendingResponse);
  const settled = pendingResponse.then(
    (answer) => {
      if (answer !== null) {
        putInCache(name, answer);
      }
      return answer;
    },
    // The page's `useGet` reports the error.
    () => null,
  );
  return (cachedState<T>(name).answer ?? (await settled))?.data ?? null;
}

/** Removes a response that is outdated, so that no page shows it while it loads the new one. */
export function evictResponse<P extends PathOf<"get"> & keyof Paths>(path: P, ...input: Get<P>): void {
  cache.delete(cacheKey(path, input));
  prefetched.delete(cacheKey(path, input));
}

/** The key includes the user, because users see more than guests. */
function cacheKey(path: string, input: unknown): string {
  return (account.value?.id ?? "") + (linkAccess.value?.voterId ?? "") + path + JSON.stringify(input);
}

/**
 * Loads a resource: `useGet("/api/v1/proposals/{id}", { path: { id } })`. Reloads when the input changes. A null path
 * sends no request.
 */
export function useGet<P extends PathOf<"get"> & keyof Paths>(
  path: P | null,
  ...input: Get<P>
): Loaded<ResponseBody<"get", P>> & { etag: string | null } {
  type T = ResponseBody<"get", P>;
  useStore(account);
  const name = path === null ? "" : cacheKey(path, input);
  const [state, setState] = useState<{ name: string; answer: ApiResponse<T> | null; problem: Problem | null }>(() =>
    cachedState(name),
  );
  const [reloads, setReloads] = useState(0);

  // biome-ignore lint/correctness/useExhaustiveDependencies: the cache key covers path and input
  useEffect(() => {
    if (path === null) {
      return;
    }
    const controller = new AbortController();
    const [first] = input;
    const prefetchedResponse = prefetched.get(name) as Promise<ApiResponse<T> | null> | undefined;
    prefetched.delete(name);
    const ask = () => api.get(path, ...([{ ...first, signal: controller.signal }] as unknown as Get<P>));
    (prefetchedResponse?.then((answer) => answer ?? ask()) ?? ask())
      .then((answer) => {
        if (controller.signal.aborted) {
          return;
        }
        putInCache(name, answer);
        setState((old) => (old.answer === answer ? old : { name, answer, problem: null }));
      })
      .catch(
        (problem) =>
          controller.signal.aborted || setState((old) => ({ ...stateFor(old, name), problem: asProblem(problem) })),
      );
    return () => controller.abort();
  }, [name, reloads]);

  const reload = useCallback(() => {
    setState((old) => ({ ...old, problem: null }));
    setReloads((last) => last + 1);
  }, []);
  const { answer, problem } = stateFor(state, name);
  return { data: answer?.data ?? null, etag: answer?.etag ?? null, problem, reload };
}

function cachedState<T>(name: string) {
  return { name, answer: (cache.get(name) as ApiResponse<T> | undefined) ?? null, problem: null };
}

/** The state for `name`; never the response to an earlier input. */
function stateFor<T>(state: { name: string; answer: ApiResponse<T> | null; problem: Problem | null }, name: string) {
  return state.name === name ? state : cachedState<T>(name);
}

interface OnePage<T> {
  items: T[];
  nextCursor?: string | null;
}

type ItemOf<P extends keyof Paths> = ResponseBody<"get", P> extends { items: (infer T)[] } ? T : never;

/** Loads a paged list. `loadMore()` appends the next page. */
export function useList<P extends PathOf<"get"> & keyof Paths>(
  path: P | null,
  ...input: Get<P>
): LoadedList<ItemOf<P>> {
  return usePages(useGet(path, ...input) as unknown as Loaded<OnePage<ItemOf<P>>>, path, ...input);
}

/** Like `useList`, for a list whose first page is loaded elsewhere. */
export function usePages<P extends PathOf<"get"> & keyof Paths>(
  first: Loaded<OnePage<ItemOf<P>>>,
  path: P | null,
  ...input: Get<P>
): LoadedList<ItemOf<P>> {
  const [rest, setRest] = useState<{ of: unknown; items: ItemOf<P>[]; next: string | null }>();
  const [isLoadingMore, setLoadingMore] = useState(false);
  const [problem, setProblem] = useState<Problem | null>(null);
  const isBusy = useRef(false);

  const added = rest?.of === first.data ? rest : undefined;
  const nextCursor = added === undefined ? (first.data?.nextCursor ?? null) : added.next;
  const loadMore = async () => {
    if (path === null || nextCursor === null || isBusy.current) {
      return;
    }
    isBusy.current = true;
    setLoadingMore(true);
    setProblem(null);
    try {
      const options = input[0] as { query?: object } | undefined;
      const request = { ...options, query: { ...options?.query, cursor: nextCursor } };
      const { data } = await api.get(path, ...([request] as unknown as Get<P>));
      const page = data as OnePage<ItemOf<P>>;
      setRest({ of: first.data, items: [...(added?.items ?? []), ...page.items], next: page.nextCursor ?? null });
    } catch (failure) {
      setProblem(asProblem(failure));
    } finally {
      isBusy.current = false;
      setLoadingMore(false);
    }
  };
  return {
    ...first,
    data: first.data && [...first.data.items, ...(added?.items ?? [])],
    problem: first.problem ?? problem,
    hasMore: nextCursor !== null,
    isLoadingMore,
    loadMore,
  };
}

function asProblem(cause: unknown): Problem {
  return cause instanceof Problem ? cause : new Problem("internal-error", 0, String(cause));
}
