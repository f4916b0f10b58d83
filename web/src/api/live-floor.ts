// Follows a meeting's live state (its floor) by server-sent events, and polls while the stream fails.
import { fetchRaw } from "./http/fetch-raw";
import { openStream, pause, untilVisible } from "./http/stream";
import { withTimeout } from "./http/timeout";
import { networkProblem, Problem } from "./problem";
import type { Schemas } from "./types";

type Floor = Schemas["Floor"];

/** Heartbeats come every 15 s. */
const IDLE_TIMEOUT_MS = 20_000;
const RESPONSE_TIMEOUT_MS = 8000;
const RECONNECT_DELAY_MS = 300;
const RETRY_DELAY_MS = 2000;
/** Refused requests are retried too: the user may be admitted later, or the server may not know the meeting yet. */
const REFUSED_DELAY_MS = 5000;

export interface FloorListener {
  /** `isFirst` is true for the first answer of a connection. */
  onFloor(floor: Floor, isFirst: boolean): void;
  onProblem(problem: Problem): void;
}

const isMeetingOver = ({ state }: Floor) => state === "FINISHED" || state === "CANCELED";

/** Runs until `signal` aborts or the meeting is over. Each event has the whole state, so a gap loses nothing. */
export async function watchFloor(
  id: string,
  { onFloor, onProblem }: FloorListener,
  signal: AbortSignal,
): Promise<void> {
  const address = `/api/v1/meetings/${encodeURIComponent(id)}/floor`;
  const options = { signal, idleTimeout: IDLE_TIMEOUT_MS, firstTimeout: RESPONSE_TIMEOUT_MS };
  while (!signal.aborted) {
    await untilVisible(signal);
    let floor: Floor | null = null;
    try {
      for await (const { data } of openStream(`${address}/stream`, options)) {
        const isFirst = floor === null;
        floor = JSON.parse(data) as Floor;
        onFloor(floor, isFirst);
      }
    } catch {
      // If the next connection fails too, the plain request below finds the cause.
    }
    let wait = floor === null ? RETRY_DELAY_MS : RECONNECT_DELAY_MS;
    if (floor === null && !signal.aborted && !document.hidden) {
      try {
        floor = await withTimeout(RESPONSE_TIMEOUT_MS, signal, (limited) => fetchFloor(address, limited));
        onFloor(floor, true);
      } catch (cause) {
        const problem = cause instanceof Problem ? cause : networkProblem(cause);
        wait = Math.max((problem.retryAfter ?? 0) * 1000, problem.isTransient ? RETRY_DELAY_MS : REFUSED_DELAY_MS);
        onProblem(problem);
      }
    }
    if (floor !== null && isMeetingOver(floor)) {
      return;
    }
    await pause(wait, signal);
  }
}

async function fetchFloor(address: string, signal: AbortSignal): Promise<Floor> {
  return (await fetchRaw(address, { Accept: "application/json" }, signal)).json();
}
