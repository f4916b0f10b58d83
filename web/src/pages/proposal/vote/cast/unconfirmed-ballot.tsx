import { useEffect, useState } from "preact/hooks";
import { Button } from "../../../../components/form/button";
import { Notice } from "../../../../components/page/notice";
import { type DisplayError, describeError } from "../../../../i18n/errors";
import { messages } from "../../../../i18n/messages";

const text = messages<typeof import("../../../../i18n/vote.en.json")>("vote");

interface Props {
  /** The seconds until the next retry. */
  wait: number;
  isRetrying: boolean;
  problem?: DisplayError;
  retry(): void;
}

/** Says that a ballot got no response yet, counts down to the next retry, and offers to retry now. */
export function UnconfirmedBallot({ wait, isRetrying, problem, retry }: Props) {
  const [left, setLeft] = useState(Math.ceil(wait));
  useEffect(() => {
    setLeft(Math.ceil(wait));
    const timer = setInterval(() => setLeft((seconds) => Math.max(0, seconds - 1)), 1000);
    return () => clearInterval(timer);
  }, [wait]);
  return (
    <Notice icon="offline">
      <p role="alert">
        <strong>{problem?.code === "chain-unavailable" ? describeError(problem) : text("unsure")}</strong>{" "}
        {text("unsure.hint")}
      </p>
      <p class="quiet">{isRetrying ? text("unsure.asking") : text("unsure.wait", { count: left })}</p>
      <p class="row">
        <Button label={text("unsure.again")} onClick={retry} aria-busy={isRetrying} />
      </p>
    </Notice>
  );
}
