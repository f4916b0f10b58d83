// Shows the result of a vote: who won and why, a chart for its voting system, and the numbers.

import type { Schemas } from "../api/types";
import { Disclosure } from "../components/page/disclosure";
import { Icon } from "../components/picture/icon";
import { decidesNothing, type ResultDocument, type Rules } from "../count/model";
import { messages } from "../i18n/messages";
import type { WeightScale } from "../i18n/weights";
import { BudgetChart } from "./charts/budget-chart";
import { PairwiseChart } from "./charts/pairwise-chart";
import { RoundsChart } from "./charts/rounds-chart";
import { ScoreChart } from "./charts/score-chart";
import { withShortAmounts } from "./format";
import { summarizeResult } from "./result-summary";
import { ResultTable } from "./result-table";
import { isThresholdSet, ThresholdList } from "./threshold-list";
import { describeTurnout, type InHall } from "./turnout";
import { modelOfResult, type TallyViewModel } from "./view-model";

const text = messages<typeof import("../i18n/result.en.json")>("result");

interface Props {
  result: ResultDocument;
  rules: Rules;
  decidedBy: Schemas["DecidedBy"];
  scale?: WeightScale;
  /** The ballots that the tellers of a meeting have entered. */
  paper?: Schemas["PaperCount"] | null;
  hall?: InHall | undefined;
}

export function ResultView({ result, rules, decidedBy, scale = {}, paper, hall }: Props) {
  const model = modelOfResult(result, rules, scale);
  // Abbreviate amounts, except where small differences matter, as in rounds. The table has the exact ones.
  const shown = result.pairs || result.rounds || result.sealed ? model : withShortAmounts(model);
  const { headline, why } = summarizeResult(result, decidedBy, shown);
  const turnout = describeTurnout(result, shown, paper, hall);
  const hasTable = !result.pairs && !result.sealed;
  const isEmpty = decidesNothing(result);
  const isGood = !isEmpty && (result.outcome === "SUCCEEDED" || result.outcome === "SURVEY_DONE");
  return (
    <div class="result">
      <div class={isGood ? "verdict good" : "verdict"}>
        <Icon name={isGood ? "check" : result.outcome === "DEFEATED" && !isEmpty ? "close" : "alert"} />
        <div>
          <h3 dir="auto">{headline}</h3>
          <p>{why}</p>
        </div>
      </div>
      {!result.sealed && !isEmpty && <ResultChart result={result} model={shown} />}
      <p class={turnout.details ? undefined : "quiet small"}>{turnout.sentence}</p>
      {(hasTable || turnout.details || model.thresholds.some(isThresholdSet)) && (
        <Disclosure title={text("numbers")}>
          {() => (
            <>
              {turnout.details && <p class="quiet small">{turnout.details}</p>}
              {shown !== model && <p class="quiet small">{describeTurnout(result, model).sentence}</p>}
              <ThresholdList thresholds={model.thresholds} rules={rules} />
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
