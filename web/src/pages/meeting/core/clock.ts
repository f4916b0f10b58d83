// The server's time minus this device's, in milliseconds. Countdowns follow the server, which ends votes.
import { useEffect, useState } from "preact/hooks";

let offsetMillis = 0;

/** Updates the offset. A delayed event understates it, so the largest value per connection is kept. */
export function syncClock(serverTime: string, isNewConnection: boolean): void {
  const seen = Date.parse(serverTime) - Date.now();
  offsetMillis = isNewConnection ? seen : Math.max(offsetMillis, seen);
}

export const serverNow = (): number => Date.now() + offsetMillis;

export function secondsLeft(endsAt: string): number {
  return Math.max(0, Math.round((Date.parse(endsAt) - serverNow()) / 1000));
}

export function useSecondsLeft(endsAt: string): number {
  const [, redraw] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => redraw(secondsLeft(endsAt)), 250);
    return () => clearInterval(timer);
  }, [endsAt]);
  return secondsLeft(endsAt);
}
