import { useEffect, useState } from "preact/hooks";
import { useGet } from "../../../api/queries";
import { usePolling } from "../../../components/loading/use-polling";
import type { Loaded } from "../../../loaded";
import type { LiveMeeting } from "../core/use-meeting";
import { type Desk, newerDesk } from "./attendance-status";

/** Loads the check-in desk's state, and reloads it when the attendance log (`journal`, its length) has grown. */
export function useDesk({ meeting: { id }, floor }: LiveMeeting): Loaded<Desk> & { apply(desk: Desk): void } {
  const { data: loaded, problem, reload } = useGet("/api/v1/meetings/{id}/floor/desk", { path: { id } });
  const [written, setWritten] = useState<Desk | null>(null);
  const data = loaded && newerDesk(written, loaded);
  const isBehind = data !== null && (floor?.journal ?? 0) > data.journal;
  // biome-ignore lint/correctness/useExhaustiveDependencies: an answer that is still behind needs another request
  useEffect(() => {
    // Wait briefly: the response to this officer's own entry often makes the reload unnecessary.
    const timer = isBehind ? setTimeout(reload, 300) : undefined;
    return () => clearTimeout(timer);
  }, [isBehind, loaded, reload]);
  usePolling(reload, isBehind && problem !== null);
  return { data, problem, reload, apply: (next) => setWritten((old) => newerDesk(old, next)) };
}
