// Ballots that give points to options: split (weighted, quadratic) and score.
import { ProgressBar } from "../components/picture/progress-bar";
import { formatNumber, formatShare } from "../i18n/numbers";
import { type BallotProps, MAX_PARTS, totalPoints } from "./kinds";
import { useOptionSearch } from "./option-search";
import { Stepper } from "./stepper";

/** A slider with more steps is too fine for a finger. */
const MAX_STEPS = 100;

/** Splits the voter's weight between the options, in proportion to their points. */
export function SplitBallot(props: BallotProps) {
  const total = String(totalPoints(props.value));
  return (
    <PointRows {...props}>
      {({ label, points, change }) => (
        <>
          <Stepper label={label} value={points} max={MAX_PARTS} onChange={change} />
          <span class="share" aria-live="off">
            {formatShare(String(points), total)}
          </span>
          <ProgressBar label={label} part={String(points)} whole={total} />
        </>
      )}
    </PointRows>
  );
}

/** Points for each option, independent of the others. */
export function ScoreBallot(props: BallotProps) {
  const maxPoints = Number(props.rules.method?.most ?? 10);
  return (
    <PointRows {...props}>
      {({ label, points, change }) =>
        maxPoints > MAX_STEPS ? (
          <Stepper label={label} value={points} max={maxPoints} onChange={change} />
        ) : (
          <>
            <input
              type="range"
              min={0}
              max={maxPoints}
              value={points}
              aria-label={label}
              onInput={(event) => change(event.currentTarget.valueAsNumber)}
            />
            <output class={points === 0 ? "given quiet" : "given"}>{formatNumber(points)}</output>
          </>
        )
      }
    </PointRows>
  );
}

interface Row {
  label: string;
  points: number;
  change(points: number): void;
}

function PointRows({
  choices,
  value,
  onChange,
  children,
}: BallotProps & { children(row: Row): preact.ComponentChildren }) {
  const { field, matches } = useOptionSearch(choices);
  const given = (value ?? {}) as Record<string, number>;
  return (
    <>
      {field}
      <ul class="options">
        {choices.map((label, i) => {
          const points = given[i + 1] ?? 0;
          const change = (next: number) => onChange({ ...given, [i + 1]: next });
          return (
            <li key={i} class={points > 0 ? "point-row given" : "point-row"} hidden={!matches(label)}>
              <span class="label" dir="auto">
                {label}
              </span>
              {children({ label, points, change })}
            </li>
          );
        })}
      </ul>
    </>
  );
}
