import { useEffect, useRef, useState } from "preact/hooks";
import type { Schemas } from "../../../../api/types";
import { ChoiceSummary } from "../../../../ballots/choice-summary";
import { messages } from "../../../../i18n/messages";
import { ballotSpecOf } from "../ballot-spec";
import { BallotFacts } from "./ballot-facts";

const text = messages<typeof import("../../../../i18n/vote.en.json")>("vote");

type Preview = Schemas["BallotPreview"];

interface BallotReviewProps {
  proposal: Schemas["Proposal"];
  preview: Preview;
  reason: string;
}

/** What will be stored, who sees it, and whether it can be changed. */
export function BallotReview({ proposal, preview, reason }: BallotReviewProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const canCast = preview.weight !== undefined;
  return (
    <>
      <h3 ref={heading} tabIndex={-1}>
        {text(canCast ? "review" : "review.refused")}
      </h3>
      <div class="ballot-paper">
        <ChoiceSummary {...ballotSpecOf(proposal)} choice={preview.choice} />
        {reason.trim() && <blockquote dir="auto">{reason.trim()}</blockquote>}
      </div>
      {canCast ? (
        <BallotFacts proposal={proposal} weight={preview.weight} />
      ) : (
        <p class="error">{text(`outcome.${preview.outcome as "NOT_OPEN"}`)}</p>
      )}
    </>
  );
}

const isAtReview = (): boolean => history.state?.isReview === true;

/** The state of the review step. It adds a browser history entry, so that Back returns to the form. */
export function useBallotReview() {
  const [preview, setPreview] = useState<Preview | null>(null);
  useEffect(() => {
    const hide = () => isAtReview() || setPreview(null);
    addEventListener("popstate", hide);
    return () => removeEventListener("popstate", hide);
  }, []);
  return {
    preview,
    open(next: Preview): void {
      if (!isAtReview()) {
        history.pushState({ ...history.state, isReview: true }, "");
      }
      setPreview(next);
    },
    close(): void {
      setPreview(null);
      if (isAtReview()) {
        history.back();
      }
    },
  };
}
