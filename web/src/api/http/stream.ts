// Opens a connection to a stream of server-sent events, and has helpers to wait before reconnecting.
import { Problem } from "../problem";
import { fetchRaw } from "./fetch-raw";
import { readServerEvents, type ServerEvent } from "./server-sent-events";

interface StreamOptions {
  signal: AbortSignal;
  lastEvent?: string;
  /** Without data for this many milliseconds, the connection is dead. */
  idleTimeout: number;
  /** The timeout for the first data, in milliseconds. */
  firstTimeout?: number;
}

/** Yields the events of one connection. Throws when the page is hidden, the device goes offline, or it times out. */
export async function* openStream(
  address: string,
  { signal, lastEvent, idleTimeout, firstTimeout = idleTimeout }: StreamOptions,
): AsyncGenerator<ServerEvent> {
  const controller = new AbortController();
  const end = () => controller.abort();
  const untilEnd = { signal: controller.signal };
  signal.addEventListener("abort", end, untilEnd);
  addEventListener("offline", end, untilEnd);
  document.addEventListener("visibilitychange", () => document.hidden && end(), untilEnd);
  let timer = setTimeout(end, firstTimeout);
  const resetIdleTimer = () => {
    clearTimeout(timer);
    timer = setTimeout(end, idleTimeout);
  };
  try {
    if (signal.aborted) {
      return;
    }
    const headers = { Accept: "text/event-stream", ...(lastEvent && { "Last-Event-ID": lastEvent }) };
    const response = await fetchRaw(address, headers, controller.signal);
    if (response.body === null || !response.headers.get("Content-Type")?.startsWith("text/event-stream")) {
      throw new Problem("not-found", 404, "There is no stream here");
    }
    yield* readServerEvents(response.body, resetIdleTimer);
  } finally {
    clearTimeout(timer);
    end();
  }
}

/** Older platforms and some proxies have no streams. If the resource itself is missing, polling reports that. */
export function isStreamUnsupported({ status }: Problem): boolean {
  return status === 404 || status === 405 || status === 406 || status === 501;
}

export async function untilVisible(signal: AbortSignal): Promise<void> {
  while (document.hidden && !signal.aborted) {
    await pause(60_000, signal);
  }
}

/** Waits for about `millis`. Ends early when the network returns, the page is shown or hidden, or `signal` aborts. */
export function pause(millis: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const listening = new AbortController();
    const done = () => {
      clearTimeout(timer);
      listening.abort();
      resolve();
    };
    // Jitter, so that clients do not all reconnect at once after a restart.
    const timer = setTimeout(done, signal.aborted ? 0 : millis * (0.8 + 0.4 * Math.random()));
    const untilDone = { signal: listening.signal };
    signal.addEventListener("abort", done, untilDone);
    addEventListener("online", done, untilDone);
    document.addEventListener("visibilitychange", done, untilDone);
  });
}
