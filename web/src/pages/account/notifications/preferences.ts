// Reads, changes and saves the user's notification preferences.
import { useEffect, useRef, useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";

export type Preferences = Schemas["NotificationPreferences"];
export type Preference = Schemas["NotificationPreference"];
export type NotificationKind = Preference["kind"];

/** The effective preference for a kind in a space. `isOwn` says whether the space overrides the general one. */
export function preferenceOf({ items }: Preferences, kind: NotificationKind, spaceId: string | null) {
  const find = (space: string | null) => items.find((one) => one.kind === kind && (one.spaceId ?? null) === space);
  const own = spaceId === null ? undefined : find(spaceId);
  const { app = "AT_ONCE", mail = "AT_ONCE" } = own ?? find(null) ?? {};
  return { app, mail, isOwn: own !== undefined };
}

/** Returns a copy with one preference replaced, or removed if `chosen` is null. */
export function withPreference(
  { items, summaryHour }: Preferences,
  kind: NotificationKind,
  spaceId: string | null,
  chosen: Pick<Preference, "app" | "mail"> | null,
): Preferences {
  const others = items.filter((one) => one.kind !== kind || (one.spaceId ?? null) !== spaceId);
  return { items: chosen === null ? others : [...others, { kind, spaceId, ...chosen }], summaryHour };
}

/**
 * Saves changes one at a time, because each request needs the previous ETag. A failure reverts the change and calls
 * `onFailure`. `loaded` and its ETag `tag` are the server's latest state, used unless a save is pending.
 */
export function usePreferences(loaded: Preferences, tag: string | null, onFailure: (problem: Error) => void) {
  const [shown, setShown] = useState(loaded);
  const [state, setState] = useState<"idle" | "saving" | "saved">("idle");
  const stored = useRef({ preferences: loaded, tag });
  const newest = useRef<Preferences | null>(null);
  const queue = useRef<Promise<void>>(Promise.resolve());

  useEffect(() => {
    if (newest.current === null && tag !== stored.current.tag) {
      stored.current = { preferences: loaded, tag };
      setShown(loaded);
    }
  }, [loaded, tag]);

  const save = async (next: Preferences) => {
    if (next !== newest.current) {
      // Skip this save: a newer queued change includes it.
      return;
    }
    try {
      const { data, etag } = await api.put("/api/v1/notifications/preferences", {
        body: next,
        ifMatch: stored.current.tag,
      });
      stored.current = { preferences: data, tag: etag };
      setState("saved");
    } catch (problem) {
      newest.current = null;
      setShown(stored.current.preferences);
      setState("idle");
      onFailure(problem as Error);
    }
    if (next === newest.current) {
      newest.current = null;
    }
  };
  const change = (next: Preferences) => {
    newest.current = next;
    setShown(next);
    setState("saving");
    queue.current = queue.current.then(() => save(next));
  };
  return { preferences: shown, state, change };
}
