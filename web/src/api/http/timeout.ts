/** Aborts a request that hangs, as it does in a wireless network that has lost its uplink. */
export async function withTimeout<T>(
  millis: number,
  outer: AbortSignal,
  request: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const controller = new AbortController();
  const abort = () => controller.abort();
  const timer = setTimeout(abort, millis);
  outer.addEventListener("abort", abort);
  if (outer.aborted) {
    abort();
  }
  try {
    return await request(controller.signal);
  } finally {
    clearTimeout(timer);
    outer.removeEventListener("abort", abort);
  }
}
