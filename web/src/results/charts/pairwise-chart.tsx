import { useState } from "preact/hooks";
import { useId } from "../../components/form/use-id";
import { Icon } from "../../components/picture/icon";
import type { ResultDocument, Rules } from "../../count/model";
import {
  compareVictories,
  type PairwiseMatrix,
  pathBetween,
  preference,
  strongestPaths,
} from "../../count/systems/pairwise";
import { messages } from "../../i18n/messages";
import { formatNumber } from "../../i18n/numbers";
import { formatAmount, formatWeight, type WeightScale } from "../../i18n/weights";
import { percent, xPercent } from "./geometry";

const text = messages<typeof import("../../i18n/result.en.json")>("result");

/** The pairwise matrix of a Copeland or Schulze vote. Picking two options compares them head to head (a "duel"). */
export function PairwiseChart({ result, rules, scale }: { result: ResultDocument; rules: Rules; scale: WeightScale }) {
  const pairs = (result.pairs ?? []).map((row) => row.map(BigInt));
  const first = (result.winners[0] ?? result.tied[0] ?? 1) - 1;
  const [chosen, choose] = useState<[number, number]>([first, first === 0 ? 1 : 0]);
  const labels = result.scores.map(({ label }) => label);
  const press = (event: MouseEvent) => {
    const cell = event.target instanceof Element ? event.target.closest<HTMLElement>("td[data-pair]") : null;
    const [row, column] = (cell?.dataset["pair"] ?? "").split("-").map(Number);
    if (row !== undefined && column !== undefined) {
      choose([row, column]);
    }
  };
  return (
    <div class="duels">
      <Duel pairs={pairs} labels={labels} chosen={chosen} choose={choose} result={result} rules={rules} scale={scale} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what is wider than the window is scrolled by keyboard too */}
      <section class="scroll" tabIndex={0} aria-label={text("duels.table")}>
        {/* biome-ignore lint/a11y/useKeyWithClickEvents: the lists above do the same by keyboard */}
        <table onClick={press}>
          <thead>
            <tr>
              <th scope="col">{text("option")}</th>
              {labels.map((label, i) => (
                <th key={i} scope="col" aria-label={label}>
                  {formatNumber(i + 1)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {labels.map((label, row) => (
              <tr key={row}>
                <th scope="row">
                  <span class="quiet">{formatNumber(row + 1)}</span> <span dir="auto">{label}</span>
                </th>
                {labels.map((_, column) => (
                  <Cell
                    key={column}
                    {...{ pairs, row, column, scale }}
                    isChosen={chosen[0] === row && chosen[1] === column}
                  />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      <p class="quiet small">{text.with("duels.how", { won: <Icon name="check" /> })}</p>
    </div>
  );
}

interface CellProps {
  pairs: PairwiseMatrix;
  row: number;
  column: number;
  scale: WeightScale;
  isChosen: boolean;
}

function Cell({ pairs, row, column, scale, isChosen }: CellProps) {
  if (row === column) {
    return <td />;
  }
  const [won, lost] = [preference(pairs, row, column), preference(pairs, column, row)];
  const how = won > lost ? "won" : won < lost ? "lost" : "level";
  return (
    <td class={isChosen ? `${how} picked` : how} data-pair={`${row}-${column}`}>
      {won >= lost && <Icon name={won > lost ? "check" : "equal"} />} {formatAmount(won, scale)}
    </td>
  );
}

interface DuelProps {
  scale: WeightScale;
  pairs: PairwiseMatrix;
  labels: readonly string[];
  chosen: [number, number];
  choose(pair: [number, number]): void;
  result: ResultDocument;
  rules: Rules;
}

function Duel({ choose, ...duel }: DuelProps) {
  const { pairs, labels, chosen, result, scale } = duel;
  const [one, other] = chosen;
  const [won, lost] = [preference(pairs, one, other), preference(pairs, other, one)];
  const [more, fewer] = won >= lost ? [won, lost] : [lost, won];
  const all = won + lost;
  const part = all === 0n ? 0.5 : Number((won * 10_000n) / all) / 10_000;
  return (
    <div class="duel">
      <OptionSelect
        label={text("duels.first")}
        labels={labels}
        value={one}
        not={other}
        onChoose={(i) => choose([i, other])}
      />
      <OptionSelect
        label={text("duels.second")}
        labels={labels}
        value={other}
        not={one}
        onChoose={(i) => choose([one, i])}
      />
      <svg width="100%" height="20" aria-hidden="true" class="duel-bar">
        <rect class={won >= lost ? "for" : "abstain"} x={xPercent(0, part)} width={percent(part)} height="20" />
        <rect
          class={lost > won ? "for" : "abstain"}
          x={xPercent(part, 1 - part)}
          width={percent(1 - part)}
          height="20"
        />
      </svg>
      <p role="status">
        {text(won === lost ? "duel.level" : "duel.won", {
          name: labels[won >= lost ? one : other] ?? "",
          other: labels[won >= lost ? other : one] ?? "",
          votes: formatAmount(more, scale),
          against: formatWeight(fewer, scale),
        })}{" "}
        {result.system === "schulze" && <StrongestPath {...duel} />}
      </p>
    </div>
  );
}

/** The strongest paths between two options, if one of them is indirect. In Schulze they decide, not the duel. */
function StrongestPath({ pairs, labels, chosen, result, rules, scale }: Omit<DuelProps, "choose">) {
  const by = rules.method?.strength ?? "WINNING_VOTES";
  const isRunning = (option: number) => !result.dropped?.some(({ choice }) => choice === option + 1);
  const paths = strongestPaths(pairs, by, isRunning);
  const directions = [chosen, [chosen[1], chosen[0]] as const].map(([from, to]) => ({
    victory: paths.weakest[from]?.[to] ?? null,
    path: pathBetween(paths, from, to),
  }));
  const [one = { victory: null, path: [] }, other = { victory: null, path: [] }] = directions;
  if (one.path.length <= 2 && other.path.length <= 2) {
    return null;
  }
  const order = compareVictories(one.victory, other.victory, by);
  return (
    <>
      {directions.map(
        ({ path, victory }) =>
          victory && (
            <span key={path.join()}>
              {text("duel.path", {
                path: path.map((option) => labels[option] ?? "").join(" › "),
                votes: formatAmount(victory.won, scale),
              })}{" "}
            </span>
          ),
      )}
      {order === 0 ? text("duel.as-strong") : text("duel.stronger", { name: labels[chosen[order > 0 ? 0 : 1]] ?? "" })}
    </>
  );
}

interface OptionSelectProps {
  label: string;
  labels: readonly string[];
  value: number;
  /** The other side of the duel. */
  not: number;
  onChoose(option: number): void;
}

function OptionSelect({ label, labels, value, not, onChoose }: OptionSelectProps) {
  const id = useId();
  return (
    <div class="field">
      <label class="small" for={id}>
        {label}
      </label>
      <select id={id} value={value} onChange={(event) => onChoose(Number(event.currentTarget.value))}>
        {labels.map((name, i) => (
          <option key={i} value={i} disabled={i === not}>
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}
