import type { Schemas } from "../api/types";
import type { Result, Rules } from "../count/ballots";
import { Fold } from "../parts/page/fold";
import { Icon } from "../parts/picture/icon";
import { words } from "../words/words";
import { Needed } from "./needed";
import { Bars } from "./pictures/bars";
import { Duels } from "./pictures/duels";
import { ForAgainst } from "./pictures/for-against";
import { Rounds } from "./pictures/rounds";
import { Spending } from "./pictures/spending";
import { sentenceOf } from "./sentence";
import { ofResult, type Shown } from "./shown";
import { Numbers } from "./table";

const text = words<typeof import("../words/result.en.json")>("result");

interface Props {
  result: Result;
  rules: Rules;
  decidedBy: Schemas["DecidedBy"];
}

/** A result that explains itself: who won and why, a picture that fits the voting system, and the numbers. */
export function ResultView({ result, rules, decidedBy }: Props) {
  const shown = ofResult(result, rules);
  const { headline, why } = sentenceOf(result, decidedBy, shown);
  const represented = BigInt(result.eligible.represented ?? 0);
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
      <Picture result={result} shown={shown} />
      <Needed thresholds={shown.thresholds} />
      <p class="quiet small">
        {text("turnout", {
          count: Number(result.cast.ballots),
          voters: BigInt(result.eligible.voters),
          votes: shown.cast,
          all: BigInt(result.eligible.weight),
        })}
        {represented > 0n && ` ${text("represented", { number: represented })}`}
      </p>
      {!result.pairs && <Fold title={text("numbers")}>{() => <Numbers shown={shown} result={result} />}</Fold>}
    </div>
  );
}

function Picture({ result, shown }: { result: Result; shown: Shown }) {
  if (result.rounds) {
    return <Rounds result={result} />;
  }
  if (result.pairs) {
    return <Duels result={result} rules={shown.rules} />;
  }
  if (result.spending) {
    return <Spending result={result} rules={shown.rules} />;
  }
  return <Scores shown={shown} winners={result.winners} />;
}

/** How the options stand, in a running vote too. */
export function Scores({ shown, winners }: { shown: Shown; winners?: readonly number[] }) {
  return shown.system === "basic" || shown.system === "optimistic" ? (
    <ForAgainst shown={shown} />
  ) : (
    <Bars shown={shown} {...(winners && { winners })} />
  );
}
