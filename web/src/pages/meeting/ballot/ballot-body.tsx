import "../../chunks/ballot";
import { useRef } from "preact/hooks";
import type { KeyRefusedError } from "../../../audit/election-key";
import { BallotFields } from "../../../ballots/ballot-fields";
import { ChoiceSummary } from "../../../ballots/choice-summary";
import { hasStandardSideLabels } from "../../../ballots/sides";
import { Button } from "../../../components/form/button";
import { lazy } from "../../../components/loading/lazy";
import { useDescribeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { StoredBallot } from "../../proposal/vote/stored-ballot";
import type { Ballot } from "./use-ballot";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");
const voteText = messages<typeof import("../../../i18n/vote.en.json")>("vote");

const KeyRefusal = lazy(() => import("../../proposal/vote/secret/key-refusal"), ["check", "secret"], null);

interface Props {
  ballot: Ballot;
  /** True if the member has weight now. If they still cannot vote, they arrived after the vote opened. */
  isLate?: boolean;
  takesFocus?: boolean;
}

/** Shows one ballot by its state: the input fields, a "sending" notice, or the stored choice with its receipt. */
export function BallotBody({ ballot, isLate = false, takesFocus = false }: Props) {
  const { proposal, spec, pending, stored, failure } = ballot;
  const describeError = useDescribeError();
  const wasSent = useRef(false);
  if (!hasStandardSideLabels(proposal)) {
    return <p class="error">{voteText("wrong-sides")}</p>;
  }
  if (pending) {
    wasSent.current = true;
    return (
      <div class="ballot-paper">
        <ChoiceSummary {...spec} choice={pending.choice} />
        <p>{text(ballot.isDelayed ? "ballot.delayed" : "ballot.sending")}</p>
      </div>
    );
  }
  if (!ballot.isEditable) {
    return stored ? (
      <StoredBallot
        proposal={proposal}
        ballot={stored}
        isNew={takesFocus && wasSent.current}
        onChange={ballot.change}
      />
    ) : (
      <p>{text(ballot.giverId ? "giver.voted" : isLate && ballot.voter === null ? "no-vote.late" : "no-vote")}</p>
    );
  }
  return (
    <fieldset class="stack tight" data-slot={ballot.slot} disabled={ballot.isEncrypting}>
      <BallotFields {...spec} value={ballot.choice} onChange={ballot.choose} error={ballot.error} />
      {failure && (
        <div role="alert">
          {failure.name === "KeyRefusedError" ? (
            <KeyRefusal error={failure as KeyRefusedError} />
          ) : (
            <p class="error">{describeError(failure)}</p>
          )}
        </div>
      )}
      {stored && <Button kind="small" label={voteText("keep")} onClick={ballot.keep} />}
    </fieldset>
  );
}
