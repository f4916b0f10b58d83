// A button for an asynchronous action. It is busy while the action runs, and shows its error next to it.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { type DisplayError, useDescribeError } from "../../i18n/errors";
import { Button } from "./button";

interface Props {
  /** Classes beside `button`: "small primary". */
  kind?: string;
  /** Distinguishes buttons with the same label: "Admit Ada". */
  ariaLabel?: string;
  /** Further presses are ignored until it has finished. */
  onPress(): Promise<unknown>;
  /** A more exact message for an error; null uses the general one. */
  errorText?(problem: DisplayError): string | null;
  children: ComponentChildren;
}

export function ActionButton({ kind = "", ariaLabel, onPress, errorText, children }: Props) {
  const describeError = useDescribeError();
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<DisplayError | null>(null);
  const press = async () => {
    if (isBusy) {
      return;
    }
    setBusy(true);
    setProblem(null);
    try {
      await onPress();
    } catch (failure) {
      setProblem(failure as DisplayError);
    } finally {
      setBusy(false);
    }
  };
  return (
    <>
      <Button kind={kind} label={children} aria-label={ariaLabel} aria-busy={isBusy} onClick={press} />
      {problem && (
        <span class="error" role="alert">
          {errorText?.(problem) ?? describeError(problem)}
        </span>
      )}
    </>
  );
}
