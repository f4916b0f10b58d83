// The chart of a runoff or STV count: a column for each round, and bands for transferred votes. Names have their own
// column and numbers are below their blocks, so that bands and lines do not cross them.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Icon } from "../../components/picture/icon";
import type { ResultDocument } from "../../count/model";
import { Ratio } from "../../count/ratio";
import { intlFormatter } from "../../i18n/intl-cache";
import { messages } from "../../i18n/messages";
import { unitWeight, type WeightScale } from "../../i18n/weights";
import { formatScore } from "../format";
import { isRightToLeft, textScale } from "./geometry";
import { type Lane, type RoundFlow, roundFlowsOf } from "./round-flows";

const text = messages<typeof import("../../i18n/result.en.json")>("result");

const BLOCK = 16;
const HEIGHT = 250;
/** Heights in pixels at the default text size: above the lanes, below a block, and for two lines of a name. */
const [HEAD, CAPTION, NAME] = [26, 28, 36];
/** Minimum widths: of the names column, of the last round, and of every other round. */
const [NAMES, LAST, STEP] = [92, 68, 76];

export function RoundsChart({ result, scale: weights }: { result: ResultDocument; scale: WeightScale }) {
  const { rounds = [], scores, quota } = result;
  const container = useRef<HTMLElement>(null);
  const availableWidth = useWidth(container);
  const textZoom = textScale();
  const names = Math.max(NAMES * textZoom, Math.floor(availableWidth / 4));
  const width = Math.max(availableWidth - names, (LAST + STEP * (rounds.length - 1)) * textZoom);
  const { lanes, flows } = roundFlowsOf(rounds, scores.length);
  const goal = quota ? Ratio.parse(quota) : half(rounds.at(-1)?.continuing ?? "0");
  const goalWeight = goal.toNumber();
  // The weight that each lane needs room for. It includes the goal line if the option reached more than half of it.
  const highest = lanes.map((lane) => {
    const { choices } = lane;
    const maxWeight = Math.max(...lane.weights);
    return choices.length === 1 && maxWeight > goalWeight / 2 ? Math.max(maxWeight, goalWeight) : maxWeight;
  });
  const scale = HEIGHT / highest.reduce((all, one) => all + one, 1e-9);
  let below = HEAD * textZoom;
  const bases = highest.map((maxWeight) => {
    below += Math.max((NAME - CAPTION / 2) * textZoom, maxWeight * scale) + CAPTION * textZoom;
    return below - CAPTION * textZoom;
  });
  const step = (width - LAST * textZoom) / Math.max(1, rounds.length - 1);
  const at = (round: number) => round * step;
  const mirrored = isRightToLeft();
  const side = (x: number) => (mirrored ? width - x : x);
  return (
    <figure class="rounds">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what is wider than the window is scrolled by keyboard too */}
      <section class="scroll" ref={container} tabIndex={0} aria-label={text("picture.rounds")}>
        <svg
          class={names < availableWidth / 2 ? "names sticky" : "names"}
          width={names}
          height={below}
          aria-hidden="true"
        >
          {lanes.map((lane, i) => (
            <foreignObject
              key={i}
              y={(bases[i] ?? 0) - (NAME - CAPTION / 2) * textZoom}
              width={names}
              height={NAME * textZoom}
            >
              <p class="name" dir="auto">
                {nameOf(lane, result)}
              </p>
            </foreignObject>
          ))}
        </svg>
        <svg width={width} height={below} aria-hidden="true">
          <g transform={mirrored ? `translate(${width} 0) scale(-1 1)` : undefined}>
            {flows.map((flow, i) => (
              <path key={i} class={classOf(lanes, flow.from)} d={bandOf(flow, { flows, bases, scale, at })} />
            ))}
            {lanes.map(({ weights }, lane) =>
              weights.map((weight, round) =>
                weight > 0 ? (
                  <rect
                    key={`${lane}-${round}`}
                    class={classOf(lanes, lane)}
                    x={at(round)}
                    y={(bases[lane] ?? 0) - Math.max(2, weight * scale)}
                    width={BLOCK}
                    height={Math.max(2, weight * scale)}
                    rx="2"
                  />
                ) : null,
              ),
            )}
            {lanes.map(({ choices, weights }, lane) =>
              choices.length === 1 && Math.max(...weights) > goalWeight / 2 ? (
                <line
                  key={lane}
                  class="goal"
                  x1="0"
                  x2={at(rounds.length - 1) + BLOCK}
                  y1={(bases[lane] ?? 0) - goalWeight * scale}
                  y2={(bases[lane] ?? 0) - goalWeight * scale}
                />
              ) : null,
            )}
          </g>
          {rounds.map((_, round) => (
            <text key={round} class="round" x={side(at(round))} y={14 * textZoom}>
              {text("round", { round: round + 1 })}
            </text>
          ))}
          {lanes.map((lane, i) =>
            lane.weights.map((weight, round) => {
              const mark = markOf(lane, round);
              const x = at(round);
              const y = (bases[i] ?? 0) + 16 * textZoom;
              return weight > 0 ? (
                <g key={`${i}-${round}`} class="number">
                  {mark && (
                    <path
                      class="sign-mark"
                      d={MARKS[mark]}
                      transform={`translate(${side(x + 6)} ${y - 5 * textZoom})`}
                    />
                  )}
                  <text x={side(x + (mark ? 16 : 0))} y={y}>
                    {formatShort(weight / Number(unitWeight(weights)))}
                  </text>
                </g>
              ) : null;
            }),
          )}
        </svg>
      </section>
      <figcaption class="quiet small">
        {text.with("rounds.signs", SIGNS)}{" "}
        {text(quota ? "rounds.quota" : "rounds.half", { votes: formatScore(goal, weights) })}
      </figcaption>
    </figure>
  );
}

function nameOf({ choices }: Lane, { scores }: ResultDocument): string {
  const [first = 0] = choices;
  if (choices.length === 1) {
    return scores[first - 1]?.label ?? "";
  }
  return choices.length === 0 ? text("inactive") : text("others", { count: choices.length });
}

/** Short enough for its column. The table below the picture has the exact number. */
function formatShort(weight: number): string {
  const notation = weight < 1e5 ? "standard" : weight < 1e15 ? "compact" : "scientific";
  return intlFormatter("NumberFormat", {
    notation,
    ...(weight < 1 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 1 }),
  }).format(weight);
}

/** SVG paths, centred on the origin. */
const MARKS = { won: "m-5 0 3.5 4L5-4.5", out: "m-4-4 8 8m0-8-8 8" };
const SIGNS = { won: <Icon name="check" />, out: <Icon name="close" /> };

function markOf({ choices, elected, eliminated }: Lane, round: number): keyof typeof MARKS | null {
  return elected === round ? "won" : eliminated === round && choices.length === 1 ? "out" : null;
}

function classOf(lanes: readonly Lane[], lane: number): string {
  const { choices = [], elected = -1 } = lanes[lane] ?? {};
  return choices.length === 0 ? "inactive" : elected >= 0 ? "elected" : `tone-${lane % 4}`;
}

interface Layout {
  flows: readonly RoundFlow[];
  bases: readonly number[];
  scale: number;
  at(round: number): number;
}

/** The SVG path of a band between two blocks. Weight that stays is at the bottom, transfers are on top. */
function bandOf(flow: RoundFlow, { flows, bases, scale, at }: Layout): string {
  const { round, from, to, weight } = flow;
  const order = (one: RoundFlow) => (one.from === one.to ? -1 : one.from * 1000 + one.to);
  const below = (same: (one: RoundFlow) => boolean) =>
    flows
      .filter((one) => one.round === round && same(one) && order(one) < order(flow))
      .reduce((all, one) => all + one.weight, 0);
  const start = (bases[from] ?? 0) - below((one) => one.from === from) * scale;
  const end = (bases[to] ?? 0) - below((one) => one.to === to) * scale;
  const [x, x2] = [at(round) + BLOCK, at(round + 1)];
  const middle = (x + x2) / 2;
  const height = weight * scale;
  return (
    `M${x} ${start}C${middle} ${start} ${middle} ${end} ${x2} ${end}V${end - height}` +
    `C${middle} ${end - height} ${middle} ${start - height} ${x} ${start - height}Z`
  );
}

function half(weight: string): Ratio {
  return Ratio.parse(weight).dividedBy(Ratio.of(2n));
}

/** The container's current width. */
function useWidth(container: { current: HTMLElement | null }): number {
  const [width, setWidth] = useState(300);
  useLayoutEffect(() => {
    const measure = () => setWidth(container.current?.clientWidth ?? 300);
    measure();
    const observer = new ResizeObserver(measure);
    if (container.current) {
      observer.observe(container.current);
    }
    return () => observer.disconnect();
  }, [container]);
  return width;
}
