// Follows the tally of a running vote by server-sent events, or by polling where streams are not available.
import { useEffect, useState } from "preact/hooks";
import { useStore } from "../store";
import { account } from "./account/session";
import { fetchRaw } from "./http/fetch-raw";
import { isStreamUnsupported, openStream, pause, untilVisible } from "./http/stream";
import { Problem } from "./problem";
import type { Schemas } from "./types";

type Tally = Schemas["TallyView"];

/** Without data for this long, the connection is dead. Heartbeats come more often. */
const IDLE_TIMEOUT = 45_000;
const RETRY_DELAY = 3_000;
/** The polling interval grows while the tally stays the same. */
const [MIN_POLL_INTERVAL, MAX_POLL_INTERVAL] = [5_000, 60_000];

/** Becomes false once polling has worked where the stream did not. */
let hasStreams = true;

/**
 * The latest tally of a vote. Pauses while the page is hidden. `/stream` sends the current `TallyView` and then each
 * change; the fallback polls `/tally` with its ETag.
 */
export function useLiveTally(id: string, isOpen: boolean): { tally: Tally | null; problem: Problem | null } {
  const userId = useStore(account)?.id;
  const [live, setLive] = useState<{ tally: Tally | null; problem: Problem | null }>({ tally: null, problem: null });
  // biome-ignore lint/correctness/useExhaustiveDependencies: people who sign in can see more
  useEffect(() => {
    if (!isOpen) {
      return;
    }
    const controller = new AbortController();
    void watch(
      id,
      (tally) => setLive({ tally, problem: null }),
      // Keep showing the last tally.
      (problem) => setLive(({ tally }) => ({ tally, problem })),
      controller.signal,
    );
    return () => controller.abort();
  }, [id, isOpen, userId]);
  return live;
}

/** Calls `onTally` at each change, until `signal` aborts or the vote ends. */
export async function watch(
  id: string,
  onTally: (tally: Tally) => void,
  onProblem: (problem: Problem) => void,
  signal: AbortSignal,
): Promise<void> {
  const state: WatchState = { isStreamed: hasStreams, lastEvent: "", etag: "", wait: MIN_POLL_INTERVAL, isOver: false };
  const emit = (tally: Tally) => {
    state.isOver = tally.state !== "ACTIVE" && tally.state !== "PENDING";
    onTally(tally);
  };
  while (!signal.aborted && !state.isOver) {
    await untilVisible(signal);
    let wait = RETRY_DELAY;
    try {
      if (state.isStreamed) {
        await stream(id, state, emit, signal);
      } else {
        await poll(id, state, emit, signal);
        hasStreams = false;
        wait = state.wait;
      }
    } catch (cause) {
      if (cause instanceof Problem) {
        if (state.isStreamed && isStreamUnsupported(cause)) {
          state.isStreamed = false;
          continue;
        }
        onProblem(cause);
        wait = Math.max((cause.retryAfter ?? 0) * 1000, RETRY_DELAY);
        if (!cause.isTransient) {
          return;
        }
      }
    }
    await pause(wait, signal);
  }
}

interface WatchState {
  isStreamed: boolean;
  lastEvent: string;
  etag: string;
  wait: number;
  isOver: boolean;
}

async function stream(id: string, state: WatchState, emit: (tally: Tally) => void, signal: AbortSignal): Promise<void> {
  const address = `/api/v1/proposals/${encodeURIComponent(id)}/stream`;
  for await (const event of openStream(address, { signal, lastEvent: state.lastEvent, idleTimeout: IDLE_TIMEOUT })) {
    state.lastEvent = event.id;
    emit(JSON.parse(event.data));
    if (state.isOver) {
      return;
    }
  }
}

async function poll(id: string, state: WatchState, emit: (tally: Tally) => void, signal: AbortSignal): Promise<void> {
  const headers = { Accept: "application/json", ...(state.etag && { "If-None-Match": state.etag }) };
  const response = await fetchRaw(`/api/v1/proposals/${encodeURIComponent(id)}/tally`, headers, signal);
  const etag = response.headers.get("ETag") ?? "";
  const isSame = response.status === 304 || (etag !== "" && etag === state.etag);
  state.wait = isSame ? Math.min(state.wait * 1.5, MAX_POLL_INTERVAL) : MIN_POLL_INTERVAL;
  if (!isSame) {
    state.etag = etag;
    emit(await response.json());
  }
}
