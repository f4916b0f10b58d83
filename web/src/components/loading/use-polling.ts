import { useEffect } from "preact/hooks";

const INTERVAL_MS = 3000;

/** Reloads every few seconds while the page is visible. */
export function usePolling(reload: () => void, isActive = true): void {
  useEffect(() => {
    const timer = isActive ? setInterval(() => document.hidden || reload(), INTERVAL_MS) : undefined;
    return () => clearInterval(timer);
  }, [reload, isActive]);
}
