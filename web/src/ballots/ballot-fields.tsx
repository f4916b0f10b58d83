import type { ComponentType } from "preact";
import { useId } from "../components/form/use-id";
import { isElection } from "../count/model";
import { messages } from "../i18n/messages";
import { ApprovalBallot, hasSoleCandidate } from "./approval-ballot";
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
  const kind = hasSoleCandidate(props) ? "sole" : isElection(props.system, props.rules) ? "election" : props.system;
  const { most = 10, seats = 1, mostApprovals = seats } = props.rules.method ?? {};
  const standing = props.choices.length - (props.withdrawn?.length ?? 0) - (props.rules.defaultOption ? 1 : 0);
  const ticks = Math.max(1, Math.min(Number(mostApprovals) || standing, standing));
  const hint = text.find(`hint.${kind}`, { most: Number(most), count: Number(seats) });
  return (
    <fieldset class="ballot" tabIndex={-1} aria-describedby={`${id}-hint${error ? ` ${id}-flaw` : ""}`}>
      <legend>{text(`do.${kind}`, { count: ticks })}</legend>
      {hint && (
        <p class="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
      {error && (
        <p class="error" id={`${id}-flaw`} role="alert">
          {error}
        </p>
      )}
      <Form {...props} />
    </fieldset>
  );
}
