// Follows the tally of a running vote by server-sent events, or by polling where streams are not available.
import { useEffect, useMemo, useState } from "preact/hooks";
import { useStore } from "../store";
import { account } from "./account/session";
import { fetchRaw } from "./http/fetch-raw";
import { isStreamUnsupported, openStream, pause, untilVisible } from "./http/stream";
import { cachedPendingVotes, cachePendingVotes } from "./my-ballots";
import { Problem } from "./problem";
import { provideResponse } from "./queries";
import type { Schemas } from "./types";

type Tally = Schemas["TallyView"];

/** The payload of the `mine` event: the user's ballot status and pending votes. */
interface OwnBallotEvent {
  status: Schemas["BallotStatus"];
  pending?: Schemas["PagePendingVote"];
}

/** Some proxies buffer streams. After this many milliseconds, the ballot status is requested separately. */
const OWN_STATUS_TIMEOUT_MS = 1_500;

/** Without data for this long, the connection is dead. Heartbeats come more often. */
const IDLE_TIMEOUT_MS = 45_000;
const RETRY_DELAY_MS = 3_000;
/** The polling interval grows while the tally stays the same. */
const [MIN_POLL_INTERVAL, MAX_POLL_INTERVAL] = [5_000, 60_000];

/** Becomes false once polling has worked where the stream did not. */
let hasStreams = true;

/**
 * The latest tally of a vote. Pauses while the page is hidden. `/stream` sends the current `TallyView` and then each
 * change; the fallback polls `/tally` with its ETag. With `isVoter`, the stream also brings the answer of
 * `/ballot/status`.
 */
export function useLiveTally(
  id: string,
  isOpen: boolean,
  isVoter = false,
): { tally: Tally | null; problem: Problem | null } {
  const userId = useStore(account)?.id;
  // Not an effect, because the ballot's effect would run first and request the status itself.
  const onOwn = useMemo(
    () => (isOpen && isVoter && userId && hasStreams && !document.hidden ? provideStatusFromStream(id) : null),
    [id, isOpen, isVoter, userId],
  );
  const [live, setLive] = useState<{ tally: Tally | null; problem: Problem | null }>({ tally: null, problem: null });
  // biome-ignore lint/correctness/useExhaustiveDependencies: people who sign in can see more
  useEffect(() => {
    if (!isOpen) {
      return;
    }
    const controller = new AbortController();
    void watchTally(
      id,
      (tally) => setLive({ tally, problem: null }),
      // Keep showing the last tally.
      (problem) => setLive(({ tally }) => ({ tally, problem })),
      controller.signal,
      onOwn,
    );
    return () => controller.abort();
  }, [id, isOpen, userId]);
  return live;
}

/** Makes `useGet` take the ballot status from the `mine` event. Call the result with the event, or with null. */
function provideStatusFromStream(id: string): OwnListener {
  let listener: OwnListener = () => {};
  const status = new Promise<OwnBallotEvent["status"] | undefined>((resolve) => {
    listener = (own) => resolve(own?.status);
    setTimeout(() => resolve(undefined), OWN_STATUS_TIMEOUT_MS);
  });
  void provideResponse(status, "/api/v1/proposals/{id}/ballot/status", { path: { id } });
  return listener;
}

type OwnListener = (own: OwnBallotEvent | null) => void;

/** Calls `onTally` at each change, until `signal` aborts or the vote ends. */
export async function watchTally(
  id: string,
  onTally: (tally: Tally) => void,
  onProblem: (problem: Problem) => void,
  signal: AbortSignal,
  onOwn: OwnListener | null = null,
): Promise<void> {
  const state: WatchState = {
    onOwn,
    isStreamed: hasStreams,
    lastEvent: "",
    etag: "",
    wait: MIN_POLL_INTERVAL,
    isOver: false,
  };
  const emit = (tally: Tally) => {
    state.isOver = tally.state !== "ACTIVE" && tally.state !== "PENDING";
    onTally(tally);
  };
  while (!signal.aborted && !state.isOver) {
    await untilVisible(signal);
    let wait = RETRY_DELAY_MS;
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
        wait = Math.max((cause.retryAfter ?? 0) * 1000, RETRY_DELAY_MS);
        if (!cause.isTransient) {
          return;
        }
      }
    }
    await pause(wait, signal);
  }
}

interface WatchState {
  /** Receives the `mine` event. Only the first connection requests that event, so this is null afterwards. */
  onOwn: OwnListener | null;
  isStreamed: boolean;
  lastEvent: string;
  etag: string;
  wait: number;
  isOver: boolean;
}

async function stream(id: string, state: WatchState, emit: (tally: Tally) => void, signal: AbortSignal): Promise<void> {
  const { onOwn, lastEvent } = state;
  state.onOwn = null;
  const query = onOwn === null ? "" : `?status=true${cachedPendingVotes() ? "" : "&pending=true"}`;
  const address = `/api/v1/proposals/${encodeURIComponent(id)}/stream${query}`;
  try {
    for await (const event of openStream(address, { signal, lastEvent, idleTimeout: IDLE_TIMEOUT_MS })) {
      if (event.name === "mine") {
        const own: OwnBallotEvent = JSON.parse(event.data);
        if (own.pending) {
          cachePendingVotes(own.pending);
        }
        onOwn?.(own);
        continue;
      }
      onOwn?.(null);
      state.lastEvent = event.id;
      emit(JSON.parse(event.data));
      if (state.isOver) {
        return;
      }
    }
  } catch (cause) {
    // An older service rejects the query parameters. The next connection omits them.
    if (!(onOwn && cause instanceof Problem && cause.status === 400)) {
      throw cause;
    }
  } finally {
    onOwn?.(null);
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
