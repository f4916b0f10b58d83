import type { ComponentChildren } from "preact";
import { Icon, type IconName } from "../components/picture/icon";
import type { ResultDocument } from "../count/model";
import { Ratio, sumRatios } from "../count/ratio";
import { messages } from "../i18n/messages";
import type { WeightScale } from "../i18n/weights";
import { formatScore } from "./format";
import { describeShareBase, formatOptionShare } from "./shares";
import type { TallyViewModel } from "./view-model";

const text = messages<typeof import("../i18n/result.en.json")>("result");

/** The numbers of a result as a table. A count in rounds has a column for each round. */
export function ResultTable({ model, result }: { model: TallyViewModel; result?: ResultDocument }) {
  return result?.rounds ? (
    <RoundTable result={result} rounds={result.rounds} scale={model.scale} />
  ) : (
    <ScoreTable model={model} />
  );
}

function ScoreTable({ model }: { model: TallyViewModel }) {
  const { scores, system, scoreScale } = model;
  const isWeight = !["score", "borda", "copeland", "schulze"].includes(system);
  const unit = scoreScale.weightUnit ?? text(isWeight ? "column.votes" : "column.points");
  return (
    <NumberTable columns={isWeight ? [unit, describeShareBase(model)] : [unit]}>
      {scores.map(({ choice, label, value }) => (
        <tr key={choice}>
          <th scope="row" dir="auto">
            {label}
            {model.withdrawn?.includes(choice) && ` (${text("badge.withdrawn")})`}
          </th>
          <td class="number" data-label={unit}>
            {formatScore(value, scoreScale, 3)}
          </td>
          {isWeight && (
            <td class="number" data-label={describeShareBase(model)}>
              {formatOptionShare(model, choice) ?? "–"}
            </td>
          )}
        </tr>
      ))}
    </NumberTable>
  );
}

interface RoundProps {
  result: ResultDocument;
  rounds: NonNullable<ResultDocument["rounds"]>;
  scale: WeightScale;
}

function RoundTable({ result, rounds, scale }: RoundProps) {
  const inactive = rounds.map((round) => sumRatios(Object.values(round.inactive).map(Ratio.parse)));
  const columns = rounds.map((_, round) => text("round", { round: round + 1 }));
  return (
    <NumberTable columns={columns}>
      {result.scores.map(({ choice, label }) => (
        <tr key={choice}>
          <th scope="row" dir="auto">
            {label}
          </th>
          {rounds.map(({ standing, elected, eliminated }, round) => {
            const weight = standing.find((one) => one.choice === choice)?.weight;
            return (
              <td key={round} class="number" data-label={columns[round]}>
                {weight === undefined ? "–" : formatScore(Ratio.parse(weight), scale, 3)}
                {elected.includes(choice) && <Mark icon="check" word={text("round.elected")} />}
                {eliminated.includes(choice) && <Mark icon="close" word={text("round.eliminated")} />}
              </td>
            );
          })}
        </tr>
      ))}
      <tr>
        <th scope="row">{text("inactive")}</th>
        {inactive.map((weight, round) => (
          <td key={round} class="number" data-label={columns[round]}>
            {formatScore(weight, scale, 3)}
          </td>
        ))}
      </tr>
    </NumberTable>
  );
}

function NumberTable({ columns, children }: { columns: string[]; children: ComponentChildren }) {
  return (
    <table class="table numbers">
      <caption class="hidden">{text("numbers")}</caption>
      <thead>
        <tr>
          <th scope="col">{text("option")}</th>
          {columns.map((column) => (
            <th key={column} scope="col" class="number">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}

function Mark({ icon, word }: { icon: IconName; word: string }) {
  return (
    <>
      {" "}
      <Icon name={icon} />
      <span class="hidden"> {word}</span>
    </>
  );
}
