// Builds tables from the numbers of a result. The first row of each table is its header.
import { noneOption, type ResultDocument } from "../../count/model";
import { Ratio } from "../../count/ratio";
import { messages } from "../../i18n/messages";
import { formatNumber } from "../../i18n/numbers";
import { formatAmount } from "../../i18n/weights";
import { formatScore } from "../../results/format";
import { describeShareBase, formatOptionShare } from "../../results/shares";
import { rankedScores, type TallyViewModel } from "../../results/view-model";
import type { Table } from "./blocks";

const text = messages<typeof import("../../i18n/result.en.json")>("result");
const minutesText = messages<typeof import("../../i18n/minutes.en.json")>("minutes");

/** With more options, the table of pairwise comparisons would fill pages, so only the scores are shown. */
const MAX_PAIRWISE_OPTIONS = 20;

export function resultTables(result: ResultDocument, model: TallyViewModel): Table[] {
  if (result.sealed) {
    return [];
  }
  if (result.rounds) {
    return [roundTable(result.rounds, model)];
  }
  if (result.election) {
    return [electionTable(result, model)];
  }
  if (result.spending) {
    return [budgetTable(result.spending, model)];
  }
  const { pairs } = result;
  return [scoreTable(model), ...(pairs && pairs.length <= MAX_PAIRWISE_OPTIONS ? [pairwiseTable(pairs, model)] : [])];
}

function scoreTable(model: TallyViewModel): Table {
  const { scores, system, scoreScale } = model;
  const isWeight = !["score", "borda", "copeland", "schulze"].includes(system);
  return [
    [
      text("option"),
      scoreScale.weightUnit ?? text(isWeight ? "column.votes" : "column.points"),
      describeShareBase(model),
    ],
    ...scores.map(({ choice, label, value }) => [
      label,
      formatScore(value, scoreScale, 3),
      formatOptionShare(model, choice) ?? "–",
    ]),
  ].map((row) => row.slice(0, isWeight ? 3 : 2));
}

function electionTable({ winners, eligible, election }: ResultDocument, model: TallyViewModel): Table {
  const fate = (choice: number) => {
    if (choice === noneOption(model.rules, model.scores.length)) {
      return "–";
    }
    if (eligible.withdrawn?.includes(choice)) {
      return minutesText("withdrawn");
    }
    return minutesText(
      winners.includes(choice) ? "yes" : election?.secondRound?.includes(choice) ? "second-round" : "no",
    );
  };
  const scores = rankedScores(model);
  const [head = [], ...rows] = scoreTable({ ...model, scores });
  return [
    [minutesText("candidate"), ...head.slice(1), minutesText("elected")],
    ...scores.map(({ choice }, i) => [...(rows[i] ?? []), fate(choice)]),
  ];
}

function roundTable(rounds: NonNullable<ResultDocument["rounds"]>, { scores, scale }: TallyViewModel): Table {
  const cell = ({ standing, elected, eliminated }: (typeof rounds)[number], choice: number) => {
    const weight = standing.find((one) => one.choice === choice)?.weight;
    const fate = elected.includes(choice) ? "round.elected" : eliminated.includes(choice) ? "round.eliminated" : null;
    const votes = weight === undefined ? "" : formatScore(Ratio.parse(weight), scale, 3);
    return fate ? `${votes} (${text(fate)})` : votes;
  };
  const inactive = rounds.map((round) =>
    Object.values(round.inactive).reduce((all, weight) => all.plus(Ratio.parse(weight)), Ratio.ZERO),
  );
  return [
    [text("option"), ...rounds.map((_, round) => text("round", { round: round + 1 }))],
    ...scores.map(({ choice, label }) => [label, ...rounds.map((round) => cell(round, choice))]),
    [text("inactive"), ...inactive.map((weight) => formatScore(weight, scale, 3))],
  ];
}

function pairwiseTable(pairs: NonNullable<ResultDocument["pairs"]>, { scores, scale }: TallyViewModel): Table {
  return [
    [minutesText("duels"), ...scores.map(({ label }) => label)],
    ...scores.map(({ label }, row) => [
      label,
      ...(pairs[row] ?? []).map((votes, column) => (row === column ? "–" : formatAmount(votes, scale))),
    ]),
  ];
}

function budgetTable(spending: NonNullable<ResultDocument["spending"]>, { scores, scale }: TallyViewModel): Table {
  return [
    [text("option"), minutesText("cost"), text("column.votes"), minutesText("funded")],
    ...spending.map(({ choice, cost, support, answer }) => [
      scores[choice - 1]?.label ?? "",
      formatNumber(cost),
      formatScore(Ratio.parse(support), scale, 3),
      minutesText(answer === "FUNDED" ? "yes" : "no"),
    ]),
  ];
}
