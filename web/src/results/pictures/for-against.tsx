import { Ratio } from "../../count/ratio";
import { words } from "../../words/words";
import { formatPart, formatScore } from "../numbers";
import { partOf, type Shown, type Threshold } from "../shown";
import { Sign, type Tone } from "../sign";
import { across, percent } from "./side";

const text = words<typeof import("../../words/result.en.json")>("result");

/** By the numbers of the options. The legend has a sign for each, beside the colour. */
const TONES: readonly Tone[] = ["for", "against", "abstain", "veto"];
const [TOP, HEIGHT, ALL] = [22, 32, 78];

/** One bar of all votes, with marks where it must get to. */
export function ForAgainst({ shown }: { shown: Shown }) {
  const isObjection = shown.thresholds.some(({ base, name }) => name === "quorum" && base === "AGAINST");
  const marks = shown.thresholds.filter((one) => one.needed > 0n && isFromZero(one, isObjection));
  const whole = Ratio.of([shown.cast, 1n, ...marks.map(({ needed }) => needed)].reduce((a, b) => (a > b ? a : b)));
  // What a mark is about begins at zero.
  const parts = isObjection ? order(shown, [2, 4, 1, 3]) : order(shown, [1, 2, 4, 3]);
  const hasBelow = marks.some(({ name }) => name === "quorum");
  let end = 0;
  const cast = Ratio.of(shown.cast === 0n ? 1n : shown.cast);
  return (
    <figure class="for-against">
      <svg width="100%" height={hasBelow ? ALL : TOP + HEIGHT} role="img" aria-label={text("picture.bar")}>
        <rect class="missing" y={TOP} width="100%" height={HEIGHT} rx="6" />
        {parts.map(({ choice, value }) => {
          const width = partOf(value, whole);
          const start = end;
          end += width;
          return (
            <rect
              key={choice}
              class={TONES[choice - 1]}
              x={across(start, width)}
              y={TOP}
              width={percent(width)}
              height={HEIGHT}
            />
          );
        })}
        {marks.map((mark) => (
          <Mark key={mark.name} mark={mark} at={partOf(Ratio.of(mark.needed), whole)} isObjection={isObjection} />
        ))}
      </svg>
      <ul class="legend">
        {shown.scores.map(({ choice, label, value }) => (
          <li key={choice}>
            <Sign tone={TONES[choice - 1] ?? "abstain"} />
            <span class="label" dir="auto">
              {label}
            </span>
            <strong>{formatScore(value)}</strong>
            <span class="quiet">{formatPart(value, cast)}</span>
          </li>
        ))}
      </ul>
    </figure>
  );
}

function order({ scores }: Shown, choices: readonly number[]) {
  return choices.flatMap((choice) => scores.find((score) => score.choice === choice) ?? []);
}

/** Whether the mark says how far what begins at zero must get. Other thresholds stand in the list below. */
function isFromZero({ name, base }: Threshold, isObjection: boolean): boolean {
  return isObjection ? name === "quorum" : name === "approval" || (name === "quorum" && base === "CAST");
}

/** A line with its name: the quorum below the bar, the majority above it. */
function Mark({ mark, at, isObjection }: { mark: Threshold; at: number; isObjection: boolean }) {
  const isAbove = mark.name !== "quorum";
  const isLate = at > 0.5;
  return (
    <g class={`mark ${mark.name}`}>
      <line x1={across(at)} x2={across(at)} y1={isAbove ? TOP - 6 : TOP} y2={TOP + HEIGHT + (isAbove ? 0 : 6)} />
      <text x={across(at)} y={isAbove ? TOP - 10 : ALL - 4} text-anchor={isLate ? "end" : "start"}>
        {text(isObjection ? "mark.objection" : isAbove ? "mark.approval" : "mark.quorum")}
      </text>
    </g>
  );
}
