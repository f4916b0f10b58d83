// Orders the loading of pictures that are rendered together, so that they do not compete on a slow line. The one with
// the largest visible area loads first; the others wait until it calls `onSettled`.
import type { RefObject } from "preact";
import { useCallback, useLayoutEffect, useRef, useState } from "preact/hooks";

/** `waits` for another picture; loads `first`, before all others; or loads when it is `near` the viewport. */
export type LoadPriority = "waits" | "first" | "near";

interface QueuedPicture {
  frame: Element;
  begin(priority: LoadPriority): void;
  /** Starts the pictures that wait for this one. Called when it has loaded, has failed, or is unmounted. */
  next: () => void;
}

/** A picture that takes this long does not hold up the others. */
const MAX_WAIT_MS = 5000;

let queue: QueuedPicture[] = [];

export function useImageLoadOrder(hasUrl: boolean): {
  frame: RefObject<HTMLSpanElement>;
  priority: LoadPriority;
  onSettled(): void;
} {
  const frame = useRef<HTMLSpanElement>(null);
  const own = useRef<QueuedPicture | null>(null);
  const [priority, begin] = useState<LoadPriority>("waits");
  const onSettled = useCallback(() => own.current?.next(), []);
  useLayoutEffect(() => {
    if (hasUrl && frame.current) {
      own.current = { frame: frame.current, begin, next: () => {} };
      enqueue(own.current);
    }
    return onSettled;
  }, [hasUrl, onSettled]);
  return { frame, priority, onSettled };
}

function enqueue(one: QueuedPicture): void {
  if (queue.push(one) === 1) {
    requestAnimationFrame(() => {
      const batch = queue;
      queue = [];
      loadLargestFirst(batch);
    });
  }
}

function loadLargestFirst(batch: QueuedPicture[]): void {
  const [largest] = batch.map((one) => ({ one, area: visibleArea(one.frame) })).sort((a, b) => b.area - a.area);
  const first = largest && largest.area > 0 ? largest.one : null;
  const loadOthers = () => {
    for (const one of batch) {
      if (one !== first) {
        one.begin("near");
      }
    }
  };
  if (first) {
    first.next = loadOthers;
    first.begin("first");
    setTimeout(loadOthers, MAX_WAIT_MS);
  } else {
    loadOthers();
  }
}

function visibleArea(frame: Element): number {
  const { top, bottom, width } = frame.getBoundingClientRect();
  return Math.max(0, Math.min(bottom, innerHeight) - Math.max(top, 0)) * width;
}
