// Sends a ballot and retries until there is a response: after a delay, when the connection returns, or on request.
// Closing the page stops it; the next visit checks whether the ballot arrived.
import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import type { Problem } from "../../../../api/problem";
import type { Schemas } from "../../../../api/types";
import type { DisplayError } from "../../../../i18n/errors";
import { useBallotStorageKey, useVoter } from "../voter-context";
import { isOutcomeUnknown, type PendingBallot, sendBallot } from "./send-ballot";

/** How long to wait before each further attempt, in seconds. */
const RETRY_DELAYS = [3, 5, 10, 20, 30];

export type CastState =
  | { name: "idle" }
  | { name: "sending" }
  /** The ballot may or may not be stored. Retries send the same request, so it counts once. */
  | { name: "unsure"; wait: number; isRetrying: boolean; problem?: DisplayError }
  | { name: "refused"; problem: DisplayError };

export function useCastBallot(
  proposalId: string,
  onStored: (receipt: Schemas["Receipt"], sent: PendingBallot) => void,
) {
  const [casting, setCasting] = useState<CastState>({ name: "idle" });
  const storageKey = useBallotStorageKey(proposalId);
  const voterId = useVoter().id;
  const sent = useRef<PendingBallot | null>(null);
  const attempts = useRef(0);
  const isBusy = useRef(false);
  const done = useRef(onStored);
  done.current = onStored;

  const attempt = useCallback(async () => {
    if (isBusy.current || sent.current === null) {
      return;
    }
    isBusy.current = true;
    // Keep the notice during a retry, so that it does not flicker.
    setCasting(attempts.current === 0 ? { name: "sending" } : { name: "unsure", wait: 0, isRetrying: true });
    try {
      done.current(await sendBallot(proposalId, sent.current, storageKey, voterId), sent.current);
    } catch (cause) {
      const problem = cause as Problem;
      const wait = problem.retryAfter ?? RETRY_DELAYS[Math.min(attempts.current++, RETRY_DELAYS.length - 1)] ?? 30;
      setCasting(
        isOutcomeUnknown(problem) ? { name: "unsure", wait, isRetrying: false, problem } : { name: "refused", problem },
      );
    } finally {
      isBusy.current = false;
    }
  }, [proposalId, storageKey, voterId]);

  useEffect(() => {
    if (casting.name !== "unsure" || casting.isRetrying) {
      return;
    }
    const retry = () => void attempt();
    const timer = setTimeout(retry, casting.wait * 1000);
    addEventListener("online", retry);
    return () => {
      clearTimeout(timer);
      removeEventListener("online", retry);
    };
  }, [casting, attempt]);

  const cast = useCallback(
    (ballot: PendingBallot) => {
      // A second press must not replace the idempotency key of the request in flight.
      if (isBusy.current) {
        return;
      }
      sent.current = ballot;
      attempts.current = 0;
      void attempt();
    },
    [attempt],
  );
  return { casting, cast, retry: attempt };
}
