// Makes a page fit for a projector: it fills the window, keeps the display awake, and shrinks long texts.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

export function useProjector(): void {
  useLayoutEffect(() => {
    let lock: Promise<WakeLockSentinel | null> | undefined;
    // Browsers release the lock of a hidden page.
    const keepAwake = () => {
      // compat api.WakeLock.request: the display follows the settings of its device.
      lock = navigator.wakeLock?.request("screen").catch(() => null);
    };
    keepAwake();
    document.addEventListener("visibilitychange", keepAwake);
    document.documentElement.classList.add("projector");
    return () => {
      document.removeEventListener("visibilitychange", keepAwake);
      document.documentElement.classList.remove("projector");
      // compat api.WakeLockSentinel.release: older browsers hold no lock.
      void lock?.then((held) => held?.release());
    };
  }, []);
}

/** The number of font sizes in meeting.css. A text that does not fit at the smallest size scrolls. */
const SIZES = 5;

export function FittedText({ children }: { children: ComponentChildren }) {
  const frame = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = frame.current;
    if (!element?.firstElementChild) {
      return;
    }
    const fit = () => {
      let size = 0;
      do {
        element.dataset["size"] = String(size++);
      } while (size < SIZES && element.scrollHeight > element.clientHeight + 1);
    };
    const observer = new ResizeObserver(() => requestAnimationFrame(fit));
    observer.observe(element);
    observer.observe(element.firstElementChild);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={frame} class="fitted">
      <div class="stack">{children}</div>
    </div>
  );
}
