// Hooks that look up spaces and people by id. Each id is requested once and cached until the account changes.
import { useEffect, useState } from "preact/hooks";
import { account } from "./account/session";
import { batched } from "./batch";
import { api } from "./client";
import type { Schemas } from "./types";

const spaces = new Map<string, Promise<Schemas["Space"] | null>>();
const people = new Map<string, Promise<Schemas["PublicAccount"] | null>>();
/** Spaces as operators see them, including private ones. */
const platformSpaces = new Map<string, Promise<Schemas["PlatformSpace"] | null>>();
const listedSpaces = new Map<string, Promise<Schemas["Space"] | null>>();
let ownSpaces: Promise<Schemas["OwnSpace"][]> | null = null;
account.watch(() => {
  ownSpaces = null;
  listedSpaces.clear();
  spaces.clear();
  platformSpaces.clear();
  people.clear();
});

/** The space with this id; null until it is known. */
export function useSpace(id: string): Schemas["Space"] | null {
  return useCachedLookup(id, spaces, loadSpace);
}

/** Like `useSpace`, for cards in a list: one request loads all the user's own spaces. */
export function useListedSpace(id: string): Schemas["Space"] | null {
  return useCachedLookup(id, listedSpaces, async () => {
    ownSpaces ??=
      account.value &&
      api.get("/api/v1/users/me/spaces").then(
        ({ data }) => data.items,
        () => [],
      );
    return (await ownSpaces)?.find(({ space }) => space.id === id)?.space ?? loadSpace(id);
  });
}

async function loadSpace(idOrSlug: string): Promise<Schemas["Space"]> {
  return (await api.get("/api/v1/spaces/{idOrSlug}", { path: { idOrSlug } })).data;
}

/** A space as operators see it, even a private one. A null id sends no request. */
export function usePlatformSpace(id: string | null): Schemas["PlatformSpace"] | null {
  return useCachedLookup(id, platformSpaces, (spaceId) =>
    api.get("/api/v1/operator/spaces/{spaceId}", { path: { spaceId } }).then(({ data }) => data),
  );
}

/** Caches the profiles that came with a page. */
export function providePeople(found: readonly Schemas["PublicAccount"][]): void {
  for (const person of found) {
    people.set(person.id, Promise.resolve(person));
  }
}

/** The public profile of a person; null while loading. A null id sends no request. */
export function usePerson(id: string | null): Schemas["PublicAccount"] | null {
  return useCachedLookup(id, people, loadPerson);
}

function useCachedLookup<T>(
  id: string | null,
  cache: Map<string, Promise<T | null>>,
  load: (id: string) => Promise<T>,
): T | null {
  const [known, setKnown] = useState<{ id: string | null; value: T | null }>({ id, value: null });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the id says what is asked for
  useEffect(() => {
    if (id === null) {
      return;
    }
    let isMounted = true;
    // A failed lookup shows no error, because the page works without the name.
    const answer = cache.get(id) ?? load(id).catch(() => null);
    cache.set(id, answer);
    void answer.then((value) => isMounted && setKnown({ id, value }));
    return () => {
      isMounted = false;
    };
  }, [id]);
  return known.id === id ? known.value : null;
}

export const loadPerson = batched(
  (id) => api.get("/api/v1/users", { query: { id } }),
  ({ id }) => id,
);
