// Calls `onReturn` when the user comes back to this page. Use it to reload what a link in a mail may have changed in
// another tab.
import { useEffect, useRef } from "preact/hooks";

/** Debounces the events of one return. */
const DEBOUNCE_MS = 1000;

export function useOnPageReturn(onReturn: () => void): void {
  const latest = useRef(onReturn);
  latest.current = onReturn;
  useEffect(() => {
    let last = 0;
    const handle = () => {
      if (document.visibilityState !== "hidden" && Date.now() - last > DEBOUNCE_MS) {
        last = Date.now();
        latest.current();
      }
    };
    // The window had no focus, the tab was hidden, or the page was left in the same tab.
    addEventListener("focus", handle);
    addEventListener("pageshow", handle);
    document.addEventListener("visibilitychange", handle);
    return () => {
      removeEventListener("focus", handle);
      removeEventListener("pageshow", handle);
      document.removeEventListener("visibilitychange", handle);
    };
  }, []);
}
