import type { RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";

/** Blocks the form's submit while a file has not been inserted yet. */
export function useBlockSubmit(container: RefObject<HTMLElement>, isBlocked: boolean, remind: () => void): void {
  const latest = useRef(remind);
  latest.current = remind;
  useEffect(() => {
    const form = container.current?.closest("form");
    if (!form || !isBlocked) {
      return;
    }
    const stop = (event: Event) => {
      event.preventDefault();
      event.stopImmediatePropagation();
      latest.current();
    };
    form.addEventListener("submit", stop, { capture: true });
    return () => form.removeEventListener("submit", stop, { capture: true });
  }, [container, isBlocked]);
}
