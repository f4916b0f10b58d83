// A bar chart of the options' scores, the highest first.

import { Badge } from "../../components/text/badge";
import { isElection } from "../../count/model";
import { Ratio } from "../../count/ratio";
import { messages } from "../../i18n/messages";
import { formatRatioShare, formatScore, formatScoreWithUnit } from "../format";
import { describeShareBase, formatOptionShare } from "../shares";
import type { OptionScore, TallyViewModel } from "../view-model";
import { axisMaximum, fractionOf, rankedScores } from "../view-model";
import { percent, xPercent } from "./geometry";

const text = messages<typeof import("../../i18n/result.en.json")>("result");
/** The table below the chart has all options. */
const MAX_BARS = 12;

export function BarChart({ model, winners = [] }: { model: TallyViewModel; winners?: readonly number[] }) {
  const whole = axisMaximum(model);
  const sorted = rankedScores(model);
  return (
    <figure class="bars">
      <ol>
        {sorted.slice(0, MAX_BARS).map((score) => {
          const isWinner = winners.includes(score.choice);
          const width = fractionOf(score.value, whole);
          return (
            <li key={score.choice} class={isWinner ? "winner" : ""}>
              <span class="label">
                <span dir="auto">{score.label}</span>
                {model.withdrawn?.includes(score.choice) && <Badge>{text("badge.withdrawn")}</Badge>}
                {isWinner && (
                  <Badge tone="good">
                    {text(isElection(model.system, model.rules) ? "badge.elected" : "badge.won")}
                  </Badge>
                )}
              </span>
              <span class="value">
                <BarValue model={model} score={score} whole={whole} />
              </span>
              <svg width="100%" height="14" aria-hidden="true">
                <rect class="missing" width="100%" height="14" rx="4" />
                <rect class="part" x={xPercent(0, width)} width={percent(width)} height="14" rx="4" />
              </svg>
            </li>
          );
        })}
      </ol>
      <figcaption class="quiet small">
        {text.find(`scale.${model.system}`, { whole: formatScore(whole, model.scoreScale, 0) }) ??
          describeShareBase(model)}
        {sorted.length > MAX_BARS && ` ${text("scale.more", { count: sorted.length - MAX_BARS })}`}
      </figcaption>
    </figure>
  );
}

/** The label of a bar: average points, a share, or the score itself. */
function BarValue({ model, score, whole }: { model: TallyViewModel; score: OptionScore; whole: Ratio }) {
  const { value, choice } = score;
  switch (model.system) {
    case "score":
      return <strong>{formatScore(model.cast === 0n ? Ratio.ZERO : value.dividedBy(Ratio.of(model.cast)), {})}</strong>;
    case "borda":
    case "copeland":
    case "schulze":
      return <strong>{formatScore(value, model.scoreScale)}</strong>;
    default:
      return (
        <>
          <strong>{formatScoreWithUnit(value, model.scoreScale)}</strong>{" "}
          <span class="quiet">
            {model.system === "quadratic" ? formatRatioShare(value, whole) : formatOptionShare(model, choice)}
          </span>
        </>
      );
  }
}
