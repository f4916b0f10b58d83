import { useEffect, useState } from "preact/hooks";
import { account } from "./account/session";
import { batched } from "./batch";
import { api } from "./client";
import type { Schemas } from "./types";

/** Lists name spaces and people only by their ids. Each is asked for once. */
const spaces = new Map<string, Promise<Schemas["Space"] | null>>();
const people = new Map<string, Promise<Schemas["PublicAccount"] | null>>();
/** Those that only operators may ask for: they include private spaces. */
const platformSpaces = new Map<string, Promise<Schemas["PlatformSpace"] | null>>();
account.watch(() => {
  spaces.clear();
  platformSpaces.clear();
  people.clear();
});

/** The space with this id; null until it is known. */
export function useSpace(id: string): Schemas["Space"] | null {
  return useKnown(id, spaces, () =>
    api.get("/api/v1/spaces/{idOrSlug}", { path: { idOrSlug: id } }).then(({ data }) => data),
  );
}

/** The same for operators of the platform, who know private spaces too. A space that is null is not asked for. */
export function usePlatformSpace(id: string | null): Schemas["PlatformSpace"] | null {
  return useKnown(id, platformSpaces, (spaceId) =>
    api.get("/api/v1/operator/spaces/{spaceId}", { path: { spaceId } }).then(({ data }) => data),
  );
}

/** The public profile of a person; null until it is known. A person who is null is not asked for. */
export function usePerson(id: string | null): Schemas["PublicAccount"] | null {
  return useKnown(id, people, askForPerson);
}

function useKnown<T>(
  id: string | null,
  all: Map<string, Promise<T | null>>,
  ask: (id: string) => Promise<T>,
): T | null {
  const [known, setKnown] = useState<{ id: string | null; value: T | null }>({ id, value: null });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the id says what is asked for
  useEffect(() => {
    if (id === null) {
      return;
    }
    let isShown = true;
    // A name that is missing is no reason to show an error: the rest of the page has what matters.
    const answer = all.get(id) ?? ask(id).catch(() => null);
    all.set(id, answer);
    void answer.then((value) => isShown && setKnown({ id, value }));
    return () => {
      isShown = false;
    };
  }, [id]);
  return known.id === id ? known.value : null;
}

const askForPerson = batched(
  (id) => api.get("/api/v1/users", { query: { id } }),
  ({ id }) => id,
);
