import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import type { Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import type { Explained } from "../../../words/problems";
import { useBallotName } from "../voter";
import { isOpen, type Sent, send } from "./cast";

/** How long to wait before each further attempt, in seconds. */
const WAITS = [3, 5, 10, 20, 30];

export type Casting =
  | { name: "idle" }
  | { name: "sending" }
  /** It may be stored or not. The same is sent again, so that it counts once. */
  | { name: "unsure"; wait: number; isAsking: boolean }
  | { name: "refused"; problem: Explained };

/**
 * Sends a ballot until there is an answer: again after a while, when the connection is back, and when people ask for it.
 * It stops when the page is closed; the next visit finds out what became of it.
 */
export function useCast(proposalId: string, onStored: (receipt: Schemas["Receipt"], sent: Sent) => void) {
  const [casting, setCasting] = useState<Casting>({ name: "idle" });
  const name = useBallotName(proposalId);
  const sent = useRef<Sent | null>(null);
  const attempts = useRef(0);
  const isBusy = useRef(false);
  const done = useRef(onStored);
  done.current = onStored;

  const attempt = useCallback(async () => {
    if (isBusy.current || sent.current === null) {
      return;
    }
    isBusy.current = true;
    // What is said stays while it is asked again, so that nothing flickers.
    setCasting(attempts.current === 0 ? { name: "sending" } : { name: "unsure", wait: 0, isAsking: true });
    try {
      done.current(await send(proposalId, sent.current, name), sent.current);
    } catch (cause) {
      const problem = cause as Problem;
      const wait = problem.retryAfter ?? WAITS[Math.min(attempts.current++, WAITS.length - 1)] ?? 30;
      setCasting(isOpen(problem) ? { name: "unsure", wait, isAsking: false } : { name: "refused", problem });
    } finally {
      isBusy.current = false;
    }
  }, [proposalId, name]);

  useEffect(() => {
    if (casting.name !== "unsure" || casting.isAsking) {
      return;
    }
    const again = () => void attempt();
    const timer = setTimeout(again, casting.wait * 1000);
    addEventListener("online", again);
    return () => {
      clearTimeout(timer);
      removeEventListener("online", again);
    };
  }, [casting, attempt]);

  const cast = useCallback(
    (ballot: Sent) => {
      // A second press must not replace the key under which the first one is on its way.
      if (isBusy.current) {
        return;
      }
      sent.current = ballot;
      attempts.current = 0;
      void attempt();
    },
    [attempt],
  );
  return { casting, cast, again: attempt };
}
