// Loads a space with its settings and the user's membership, in one request.
import { useEffect, useMemo } from "preact/hooks";
import type { Loaded } from "../loaded";
import { useStore } from "../store";
import { account } from "./account/session";
import { spaceChanges } from "./client";
import { useGet } from "./queries";
import type { Schemas } from "./types";

type Overview = Schemas["SpaceOverview"];

const CACHE_TTL_MS = 300_000;
const latest = new Map<string, { overview: Overview; until: number; changes: number }>();
account.watch(() => latest.clear());

/** Always requests a fresh overview. A null id sends no request. */
export function useSpaceOverview(idOrSlug: string | null): Loaded<Overview> {
  const loaded = useGet(idOrSlug === null ? null : "/api/v1/spaces/{idOrSlug}/overview", {
    path: { idOrSlug: idOrSlug ?? "" },
  });
  const { data } = loaded;
  useEffect(() => {
    if (data !== null) {
      latest.set(data.space.id, { overview: data, until: Date.now() + CACHE_TTL_MS, changes: spaceChanges });
    }
  }, [data]);
  return loaded;
}

/** For pages that only choose buttons. Caches a member's overview for five minutes, or until they change a space. */
export function useRecentSpaceOverview(id: string | null): Loaded<Overview> {
  const userId = useStore(account)?.id;
  // biome-ignore lint/correctness/useExhaustiveDependencies: it is that of the user
  const recent = useMemo(() => {
    const kept = latest.get(id ?? "");
    return kept?.overview.membership && kept.until > Date.now() && kept.changes === spaceChanges ? kept.overview : null;
  }, [id, userId]);
  const loaded = useSpaceOverview(recent ? null : id);
  return recent ? { ...loaded, data: recent } : loaded;
}

/** The user's membership together with its space; null for guests and non-members. */
export function memberOf({ space, membership }: Overview): Schemas["OwnSpace"] | null {
  return membership && { space, ...membership };
}
