// The ballots that one submit button sends: for several votes, and for members whom the user represents by proxy.
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Ballot } from "./use-ballot";

export interface BallotSet {
  bySlot: Map<string, Ballot>;
  /** Re-renders the form, because its submit button depends on the ballots. */
  redraw(): void;
  /** The ballots that can still be edited; those for represented members come first. */
  editable(): Ballot[];
}

export function useBallotSet(): BallotSet {
  const bySlot = useRef(new Map<string, Ballot>()).current;
  const [, setChanges] = useState(0);
  const redraw = useCallback(() => setChanges((count) => count + 1), []);
  const editable = () =>
    [...bySlot.values()].filter((one) => one.isEditable).sort((one, other) => +!one.giverId - +!other.giverId);
  return { bySlot, redraw, editable };
}

/** Keeps a ballot in the set for as long as its component is shown. */
export function useBallotInSet({ bySlot, redraw }: BallotSet, ballot: Ballot): void {
  const { slot, isEditable, isChecking, isEncrypting } = ballot;
  useLayoutEffect(() => void bySlot.set(slot, ballot));
  useLayoutEffect(() => () => void (bySlot.delete(slot) && redraw()), [bySlot, slot, redraw]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the button depends on these
  useEffect(redraw, [isEditable, isChecking, isEncrypting]);
}

/** Checks the ballots, and moves the focus to the first that is not valid. */
export function validateBallots(ballots: readonly Ballot[], form: HTMLElement | null): boolean {
  const invalid = ballots.filter((one) => !one.validate()).map(({ slot }) => `[data-slot="${slot}"] .ballot`);
  if (invalid.length > 0) {
    form?.querySelector<HTMLElement>(invalid.join())?.focus();
  }
  return invalid.length === 0;
}
