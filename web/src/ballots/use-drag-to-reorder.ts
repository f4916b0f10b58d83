import type { RefObject } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";

/** Reorders a list by dragging with finger or mouse. Calls `onMove` whenever the dragged item passes another. */
export function useDragToReorder(list: RefObject<HTMLElement>, onMove: (from: number, to: number) => void) {
  const [at, setAt] = useState<number | null>(null);
  const latest = useRef({ at, onMove });
  latest.current = { at, onMove };

  const isDragging = at !== null;
  useEffect(() => {
    if (!isDragging) {
      return;
    }
    const follow = ({ clientY }: PointerEvent) => {
      const { at: from, onMove: change } = latest.current;
      const to = indexAt(list.current, clientY, from ?? 0);
      if (from !== null && to !== from) {
        change(from, to);
        setAt(to);
      }
    };
    const stop = () => setAt(null);
    const listening = new AbortController();
    const { signal } = listening;
    document.addEventListener("pointermove", follow, { signal });
    document.addEventListener("pointerup", stop, { signal });
    document.addEventListener("pointercancel", stop, { signal });
    return () => listening.abort();
  }, [isDragging, list]);

  const start = (event: PointerEvent, item: number) => {
    if (event.button === 0) {
      event.preventDefault();
      setAt(item);
    }
  };
  return { at, start };
}

/** The index for an item dragged to this height. It swaps with a neighbour once it passes its middle. */
function indexAt(list: HTMLElement | null, height: number, from: number): number {
  const items = [...(list?.children ?? [])].map((item) => item.getBoundingClientRect());
  let to = from;
  while (to > 0 && height < middle(items[to - 1])) {
    to--;
  }
  while (to < items.length - 1 && height > middle(items[to + 1])) {
    to++;
  }
  return to;
}

function middle(box: DOMRect | undefined): number {
  return box ? box.top + box.height / 2 : 0;
}
