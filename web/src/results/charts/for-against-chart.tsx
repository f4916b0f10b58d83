// A stacked bar of for, against and abstain, with a mark at the threshold. The quorum has a bar of its own.
import { ProgressBar } from "../../components/picture/progress-bar";
import { Ratio } from "../../count/ratio";
import { messages } from "../../i18n/messages";
import { formatMajority, formatScoreWithUnit } from "../format";
import { describeShareBase, formatOptionShare } from "../shares";
import { type Side, SideIcon } from "../side-icon";
import { fractionOf, type TallyViewModel, type ThresholdStatus } from "../view-model";
import { percent, textScale, xPercent } from "./geometry";

const text = messages<typeof import("../../i18n/result.en.json")>("result");

/** Indexed by option. The legend adds an icon to each colour. */
const TONES: readonly Side[] = ["for", "against", "abstain", "veto"];
const HEIGHT = 32;

export function ForAgainstChart({ model }: { model: TallyViewModel }) {
  const isObjection = model.thresholds.some(({ base, name }) => name === "quorum" && base === "AGAINST");
  const marks = model.thresholds.filter((one) => one.boundary.numerator > 0n && isFromZero(one, isObjection));
  const whole = Ratio.of([model.cast, 1n, ...marks.map(({ needed }) => needed)].reduce((a, b) => (a > b ? a : b)));
  // The side that the mark applies to comes first.
  const parts = scoresInOrder(model, isObjection ? [2, 4, 1, 3] : [1, 2, 4, 3]);
  const quorum = model.thresholds.find(({ name, needed }) => name === "quorum" && needed > 0n && !isObjection);
  const top = marks.length > 0 ? 22 * textScale() : 0;
  let end = 0;

  return (
    <figure class="for-against">
      <svg width="100%" height={top + HEIGHT} role="img" aria-label={text("picture.bar")}>
        <rect class="missing" y={top} width="100%" height={HEIGHT} rx="6" />
        {parts.map(({ choice, value }) => {
          const width = fractionOf(value, whole);
          const start = end;
          end += width;
          return (
            <rect
              key={choice}
              class={TONES[choice - 1]}
              x={xPercent(start, width)}
              y={top}
              width={percent(width)}
              height={HEIGHT}
            />
          );
        })}
        {marks.map((mark) => (
          <ThresholdMark
            key={mark.name}
            label={isObjection ? text("mark.objection") : (formatMajority(model.rules) ?? text("mark.approval"))}
            at={fractionOf(mark.boundary, whole)}
            top={top}
          />
        ))}
      </svg>
      <ul class="legend">
        {model.scores.map(({ choice, label, value }) => (
          <li key={choice}>
            <SideIcon tone={TONES[choice - 1] ?? "abstain"} />
            <span class="label" dir="auto">
              {label}
            </span>
            <strong>{formatScoreWithUnit(value, model.scale)}</strong>
            <span class="quiet">{formatOptionShare(model, choice)}</span>
          </li>
        ))}
      </ul>
      <p class="quiet small">{describeShareBase(model)}</p>
      {quorum && <Quorum {...quorum} />}
    </figure>
  );
}

function scoresInOrder({ scores }: TallyViewModel, choices: readonly number[]) {
  return choices.flatMap((choice) => scores.find((score) => score.choice === choice) ?? []);
}

/** Whether the threshold applies to the first segment of the bar. The others are only listed below it. */
function isFromZero({ name }: ThresholdStatus, isObjection: boolean): boolean {
  return name === (isObjection ? "quorum" : "approval");
}

/** A line with its name above the bar. */
function ThresholdMark({ label, at, top }: { label: string; at: number; top: number }) {
  return (
    <g class="mark">
      <line x1={xPercent(at)} x2={xPercent(at)} y1={top - 6} y2={top + HEIGHT} />
      <text x={xPercent(at)} y={top - 10} text-anchor={at > 0.5 ? "end" : "start"}>
        {label}
      </text>
    </g>
  );
}

/** How much of the quorum is reached.  */
function Quorum({ measured, needed, comparison, holds }: ThresholdStatus) {
  const least = comparison === "GT" ? needed + 1n : needed;
  return (
    <div class="quorum" aria-hidden="true">
      <span class="quiet small">{text("mark.quorum")}</span>
      <ProgressBar
        label={text("mark.quorum")}
        part={holds ? least : measured.numerator / measured.denominator}
        whole={least}
        tone={holds ? "primary" : "quiet"}
      />
    </div>
  );
}
