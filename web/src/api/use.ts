import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import type { Loaded, LoadedList } from "../parts/loading/loaded";
import { useStore } from "../store";
import { account, linkAccess } from "./account/session";
import { type Answer, api } from "./client";
import { Problem } from "./problem";
import type { Arguments, Input, PathOf, Paths, Result } from "./types";

/** What was read lately, so that going back shows the page at once. */
const lately = new Map<string, Answer<unknown>>();
const KEPT = 60;
account.watch(() => lately.clear());

function keep(name: string, answer: Answer<unknown>): void {
  lately.delete(name);
  lately.set(name, answer);
  if (lately.size > KEPT) {
    lately.delete(lately.keys().next().value ?? "");
  }
}

type Get<P extends keyof Paths> = Arguments<Input<"get", P>>;

/** What was asked for before its page could. */
const early = new Map<string, Promise<Answer<unknown>>>();
account.watch(() => early.clear());

/**
 * Asks for what a page will read with `useGet` in a moment, so that it is drawn with it. The result is what the page can
 * show: what was read lately or else the answer, and null if there is none.
 */
export async function askEarly<P extends PathOf<"get"> & keyof Paths>(
  path: P,
  ...input: Get<P>
): Promise<Result<"get", P> | null> {
  const name = nameOf(path, input);
  const asked = api.get(path, ...input);
  early.set(name, asked);
  const kept = asked.then(
    (answer) => {
      keep(name, answer);
      return answer;
    },
    // The page reports it.
    () => null,
  );
  return (stored<Result<"get", P>>(name).answer ?? (await kept))?.data ?? null;
}

/** People who sign in can see more: what was read before is read again. */
function nameOf(path: string, input: unknown): string {
  return (account.value?.id ?? "") + (linkAccess.value?.voterId ?? "") + path + JSON.stringify(input);
}

/**
 * Reads while a page is shown: `const vote = useGet("/api/v1/proposals/{id}", { path: { id } })`. Reads again if the input
 * changes; nothing while the path is null.
 */
export function useGet<P extends PathOf<"get"> & keyof Paths>(
  path: P | null,
  ...input: Get<P>
): Loaded<Result<"get", P>> & { etag: string | null } {
  type T = Result<"get", P>;
  useStore(account);
  const name = path === null ? "" : nameOf(path, input);
  const [shown, show] = useState<{ name: string; answer: Answer<T> | null; problem: Problem | null }>(() =>
    stored(name),
  );
  const [turn, setTurn] = useState(0);

  // biome-ignore lint/correctness/useExhaustiveDependencies: the name stands for path and input
  useEffect(() => {
    if (path === null) {
      return;
    }
    const gone = new AbortController();
    const [first] = input;
    const asked = early.get(name) as Promise<Answer<T>> | undefined;
    early.delete(name);
    (asked ?? api.get(path, ...([{ ...first, signal: gone.signal }] as unknown as Get<P>)))
      .then((answer) => {
        if (gone.signal.aborted) {
          return;
        }
        keep(name, answer);
        show((old) => (old.answer === answer ? old : { name, answer, problem: null }));
      })
      .catch((problem) => gone.signal.aborted || show((old) => ({ ...fresh(old, name), problem: asProblem(problem) })));
    return () => gone.abort();
  }, [name, turn]);

  const again = useCallback(() => {
    show((old) => ({ ...old, problem: null }));
    setTurn((last) => last + 1);
  }, []);
  const { answer, problem } = fresh(shown, name);
  return { data: answer?.data ?? null, etag: answer?.etag ?? null, problem, again };
}

function stored<T>(name: string) {
  return { name, answer: (lately.get(name) as Answer<T> | undefined) ?? null, problem: null };
}

/** What is shown for `name`: never the answer to another question. */
function fresh<T>(shown: { name: string; answer: Answer<T> | null; problem: Problem | null }, name: string) {
  return shown.name === name ? shown : stored<T>(name);
}

interface OnePage<T> {
  items: T[];
  nextCursor?: string | null;
}

type ItemOf<P extends keyof Paths> = Result<"get", P> extends { items: (infer T)[] } ? T : never;

/** Reads a list page by page: `more()` adds the next one. */
export function useList<P extends PathOf<"get"> & keyof Paths>(
  path: P | null,
  ...input: Get<P>
): LoadedList<ItemOf<P>> {
  const first = useGet(path, ...input) as unknown as Loaded<OnePage<ItemOf<P>>>;
  const [rest, setRest] = useState<{ of: unknown; items: ItemOf<P>[]; next: string | null }>();
  const [isLoadingMore, setLoadingMore] = useState(false);
  const [problem, setProblem] = useState<Problem | null>(null);
  const isBusy = useRef(false);

  const added = rest?.of === first.data ? rest : undefined;
  const next = added === undefined ? (first.data?.nextCursor ?? null) : added.next;
  const more = async () => {
    if (path === null || next === null || isBusy.current) {
      return;
    }
    isBusy.current = true;
    setLoadingMore(true);
    setProblem(null);
    try {
      const asked = input[0] as { query?: object } | undefined;
      const request = { ...asked, query: { ...asked?.query, cursor: next } };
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
    hasMore: next !== null,
    isLoadingMore,
    more,
  };
}

function asProblem(cause: unknown): Problem {
  return cause instanceof Problem ? cause : new Problem("internal-error", 0, String(cause));
}
