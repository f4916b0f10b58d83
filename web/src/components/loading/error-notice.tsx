import { useEffect, useState } from "preact/hooks";
import { type DisplayError, useDescribeError } from "../../i18n/errors";
import { messages } from "../../i18n/messages";
import { Button } from "../form/button";
import { SignInPrompt } from "../page/sign-in-prompt";
import { Icon } from "../picture/icon";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

/**
 * Shows why loading failed, with a retry button. After `Retry-After` it retries by itself. Guests are asked to sign in
 * instead if the content may be private.
 */
export function ErrorNotice({ problem, reload }: { problem: DisplayError; reload?: () => void }) {
  const describeError = useDescribeError();
  const wait = useCountdown(problem.retryAfter ?? 0, reload);
  const isRefused = ["unauthenticated", "forbidden", "not-found"].includes(problem.code ?? "");
  if (isRefused && !("member" in document.documentElement.dataset)) {
    return <SignInPrompt />;
  }
  return (
    <div class="notice danger" role="alert">
      <Icon name={problem.code === "no-answer" ? "offline" : "alert"} />
      <div>
        <p>{describeError(problem)}</p>
        {wait > 0 && <p>{text("again.in", { count: wait })}</p>}
        {reload && (
          <p>
            <Button kind="small" label={text("again")} onClick={reload} />
          </p>
        )}
        {problem.traceId && problem.code === "internal-error" && (
          <p class="quiet small">{text("trace", { id: problem.traceId })}</p>
        )}
      </div>
    </div>
  );
}

/** Counts the seconds down and then does `action`. */
function useCountdown(seconds: number, action: (() => void) | undefined): number {
  const [left, setLeft] = useState(seconds);
  useEffect(() => setLeft(seconds), [seconds]);
  useEffect(() => {
    if (left <= 0 || action === undefined) {
      return;
    }
    const timer = setTimeout(() => {
      setLeft(left - 1);
      if (left === 1) {
        action();
      }
    }, 1000);
    return () => clearTimeout(timer);
  }, [left, action]);
  return action === undefined ? 0 : left;
}
