import type { ComponentType } from "preact";
import { useId } from "preact/hooks";
import { isElection } from "../count/model";
import { messages } from "../i18n/messages";
import { ApprovalBallot } from "./approval-ballot";
import { BudgetBallot } from "./budget-ballot";
import { BALLOT_KINDS, type BallotKind, type BallotProps } from "./kinds";
import { ScoreBallot, SplitBallot } from "./points-ballots";
import { RankingBallot } from "./ranking-ballot";
import { SingleChoiceBallot } from "./single-choice-ballot";

const text = messages<typeof import("../i18n/ballot.en.json")>("ballot");

const FORMS: Readonly<Record<BallotKind, ComponentType<BallotProps>>> = {
  one: SingleChoiceBallot,
  several: ApprovalBallot,
  budget: BudgetBallot,
  split: SplitBallot,
  score: ScoreBallot,
  order: RankingBallot,
};

/** The instructions and inputs of a ballot, for any voting system. `error` is shown above the options. */
export function BallotFields({ error, ...props }: BallotProps & { error?: string | null }) {
  const id = useId();
  const Form = FORMS[BALLOT_KINDS[props.system]];
  const kind = isElection(props.system, props.rules) ? "election" : props.system;
  const maxPoints = Number(props.rules.method?.most ?? 10);
  return (
    <fieldset class="ballot" tabIndex={-1} aria-describedby={`${id}-hint${error ? ` ${id}-flaw` : ""}`}>
      <legend>{text(`do.${kind}`)}</legend>
      <p class="hint" id={`${id}-hint`}>
        {text(`hint.${kind}`, { most: maxPoints, count: Number(props.rules.method?.seats ?? 1) })}
      </p>
      {error && (
        <p class="error" id={`${id}-flaw`} role="alert">
          {error}
        </p>
      )}
      <Form {...props} />
    </fieldset>
  );
}
