import type { RefObject } from "preact";
import { useCallback, useLayoutEffect, useRef, useState } from "preact/hooks";

/** It waits for another picture; it is loaded before all others; it is loaded as soon as people come near it. */
export type Turn = "waits" | "first" | "near";

interface Drawn {
  frame: Element;
  begin(turn: Turn): void;
  /** What follows when it is there, can't be had, or is no longer shown. */
  next: () => void;
}

/** A picture that takes this long does not hold up the others. */
const LONGEST = 5000;

let drawn: Drawn[] = [];

/**
 * Pictures that share a slow line are all late. So of those that are drawn together, the one that takes most of the window
 * is loaded first, and the others wait until it calls `over`.
 */
export function useTurn(isKnown: boolean): { frame: RefObject<HTMLSpanElement>; turn: Turn; over(): void } {
  const frame = useRef<HTMLSpanElement>(null);
  const own = useRef<Drawn | null>(null);
  const [turn, begin] = useState<Turn>("waits");
  const over = useCallback(() => own.current?.next(), []);
  useLayoutEffect(() => {
    if (isKnown && frame.current) {
      own.current = { frame: frame.current, begin, next: () => {} };
      join(own.current);
    }
    return over;
  }, [isKnown, over]);
  return { frame, turn, over };
}

function join(one: Drawn): void {
  if (drawn.push(one) === 1) {
    requestAnimationFrame(() => {
      const together = drawn;
      drawn = [];
      beginInTurn(together);
    });
  }
}

function beginInTurn(together: Drawn[]): void {
  const [largest] = together.map((one) => ({ one, area: visibleArea(one.frame) })).sort((a, b) => b.area - a.area);
  const first = largest && largest.area > 0 ? largest.one : null;
  const others = () => {
    for (const one of together) {
      if (one !== first) {
        one.begin("near");
      }
    }
  };
  if (first) {
    first.next = others;
    first.begin("first");
    setTimeout(others, LONGEST);
  } else {
    others();
  }
}

function visibleArea(frame: Element): number {
  const { top, bottom, width } = frame.getBoundingClientRect();
  return Math.max(0, Math.min(bottom, innerHeight) - Math.max(top, 0)) * width;
}
