import { useEffect, useState } from "preact/hooks";
import type { Loaded } from "../../loaded";

/** Runs `load`, and again when `key` changes. Returns its data or error, and a function to retry. */
export function useLoaded<T>(load: () => Promise<T>, key: unknown): Loaded<T> {
  const [state, setState] = useState<{ key: unknown; data?: T; problem?: Error } | null>(null);
  const [attempt, setAttempt] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for all that `load` uses
  useEffect(() => {
    let isCurrent = true;
    setState(null);
    load().then(
      (data) => isCurrent && setState({ key, data }),
      (problem) => isCurrent && setState({ key, problem }),
    );
    return () => {
      isCurrent = false;
    };
  }, [key, attempt]);
  const own = state?.key === key ? state : null;
  return { data: own?.data ?? null, problem: own?.problem ?? null, reload: () => setAttempt(attempt + 1) };
}
