// Shows the result of a vote: who won and why, a chart for its voting system, and the numbers.
import type { Schemas } from "../api/types";
import { Disclosure } from "../components/page/disclosure";
import { Icon } from "../components/picture/icon";
import type { ResultDocument, Rules } from "../count/model";
import { messages } from "../i18n/messages";
import { formatAmount, formatWeight, unitWeight, type WeightScale } from "../i18n/weights";
import { BudgetChart } from "./charts/budget-chart";
import { PairwiseChart } from "./charts/pairwise-chart";
import { RoundsChart } from "./charts/rounds-chart";
import { ScoreChart } from "./charts/score-chart";
import { summarizeResult } from "./result-summary";
import { ResultTable } from "./result-table";
import { isAsked, ThresholdList } from "./threshold-list";
import { modelOfResult, type TallyViewModel } from "./view-model";

const text = messages<typeof import("../i18n/result.en.json")>("result");

interface Props {
  result: ResultDocument;
  rules: Rules;
  decidedBy: Schemas["DecidedBy"];
  scale?: WeightScale;
  /** The ballots that the tellers of a meeting have entered. */
  paper?: Schemas["PaperCount"] | null;
}

export function ResultView({ result, rules, decidedBy, scale = {}, paper }: Props) {
  const model = modelOfResult(result, rules, scale);
  const { headline, why } = summarizeResult(result, decidedBy, model);
  const represented = BigInt(result.eligible.represented ?? 0);
  const { present } = result.eligible;
  const hasTable = !result.pairs && !result.sealed;
  const unit = unitWeight(scale);
  const isOneEach =
    model.cast === BigInt(result.cast.ballots) * unit &&
    model.eligible === BigInt(result.eligible.voters) * unit &&
    !result.eligible.proxyBallots;
  const isGood = result.outcome === "SUCCEEDED" || result.outcome === "SURVEY_DONE";
  return (
    <div class="result">
      <div class={isGood ? "verdict good" : "verdict"}>
        <Icon name={isGood ? "check" : result.outcome === "DEFEATED" ? "close" : "alert"} />
        <div>
          <h3 dir="auto">{headline}</h3>
          <p>{why}</p>
        </div>
      </div>
      {!result.sealed && <ResultChart result={result} model={model} />}

      <p class="quiet small">
        {text(isOneEach ? "turnout.plain" : scale.weightUnit ? "turnout.unit" : "turnout", {
          count: Number(result.cast.ballots) - Number(result.eligible.proxyBallots ?? 0),
          voters: BigInt(result.eligible.voters),
          votes: formatAmount(model.cast, scale),
          all: formatWeight(result.eligible.weight, scale),
        })}
        {present &&
          ` ${text("present", { people: BigInt(present.voters), weight: formatWeight(present.weight, scale) })}`}
        {paper &&
          ` ${text(`paper.${paper.way}`, { people: paper.ballots, weight: formatWeight(paper.weight, scale) })}`}
        {represented > 0n && !present && ` ${text("represented", { number: represented })}`}
      </p>
      {(hasTable || model.thresholds.some(isAsked)) && (
        <Disclosure title={text("numbers")}>
          {() => (
            <>
              <ThresholdList thresholds={model.thresholds} />
              {hasTable && <ResultTable model={model} result={result} />}
            </>
          )}
        </Disclosure>
      )}
    </div>
  );
}

function ResultChart({ result, model }: { result: ResultDocument; model: TallyViewModel }) {
  if (result.rounds) {
    return <RoundsChart result={result} scale={model.scale} />;
  }
  if (result.pairs) {
    return <PairwiseChart result={result} scale={model.scale} rules={model.rules} />;
  }
  if (result.spending) {
    return <BudgetChart result={result} scale={model.scale} rules={model.rules} />;
  }
  return <ScoreChart model={model} winners={result.winners} />;
}
