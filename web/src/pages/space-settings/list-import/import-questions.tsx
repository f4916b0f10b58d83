// The server's questions about an ambiguous list import (columns, encoding, doubtful rows), with its guesses selected.
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Select } from "../../../components/form/field";
import { messages } from "../../../i18n/messages";
import { formatDecimal } from "../../../i18n/weights";
import { columnName } from "./column-mapping";
import { answerTo, type ImportQuestion, subjectOf, toParseOptions } from "./parse-options";
import type { PreviewedList } from "./use-import-preview";

const text = messages<typeof import("../../../i18n/tables.en.json")>("tables");

/** Matches the ids of questions that quote a single row. */
const ONE_ROW = /^(total|title|person)-/;

interface Props {
  of: ImportQuestion;
  list: PreviewedList;
}

/** Omits the question about roles, which the invitations page asks itself. */
export function ImportQuestions({ list, slug }: { list: PreviewedList; slug: string }) {
  const all = list.questions.filter(({ parameter }) => parameter !== "confirmRoles");
  const groups = all.filter(({ parameter }) => parameter === "group");
  const isAboutPerson = (one: ImportQuestion) => subjectOf(one).startsWith("person-");
  const decimals = all.find(({ parameter }) => parameter === "weightDecimals");
  const count = Number(decimals?.answers[0]?.value);
  return all.length === 0 ? null : (
    <div class="list-questions">
      {all
        .filter((one) => one !== decimals && one.parameter !== "group")
        .map((one) => (
          <QuestionSelect key={subjectOf(one)} of={one} list={list} />
        ))}
      <Checkboxes legend={text("ask.group")} groups={groups.filter((one) => !isAboutPerson(one))} list={list} />
      <Checkboxes legend={text("ask.person")} groups={groups.filter(isAboutPerson)} list={list} />
      {decimals && (
        <p class="row">
          <span>{text("ask.weightDecimals", { weight: formatDecimal(decimals.cell) })}</span>
          <ActionButton kind="small primary" onPress={() => setDecimals(slug, count).then(() => list.answer({}))}>
            {text("decimals", { number: count })}
          </ActionButton>
        </p>
      )}
    </div>
  );
}

function QuestionSelect({ of, list }: Props) {
  const { parameter, cell, answers } = of;
  const subject = subjectOf(of);
  // Read the column from the preview, because the column mapping below can also change it.
  const column = list.preview.columns.find(({ meaning }) => meaning === subject)?.number ?? 0;
  const chosen =
    parameter === "column" && !list.isLoading
      ? `${column}:${subject}`
      : (answerTo(of, list.parseOptions) ?? of.chosen ?? "");
  // Many encodings decode the sample alike. Keep only the first, which is the most common.
  const distinct = answers.filter(
    (one, i) => parameter !== "encoding" || answers.findIndex(({ shows }) => shows === one.shows) === i,
  );
  const label =
    text.find(`ask.${subject}`, { cell }) ??
    text("ask.column", { meaning: text.find(`meaning.${subject}`) ?? subject });
  return (
    <Select
      name={`ask-${subject}`}
      label={label}
      value={chosen}
      onChange={({ currentTarget }) => list.answer(toParseOptions(of, currentTarget.value))}
    >
      {distinct.map((answer) => (
        <option key={answer.value} value={answer.value}>
          {labelOf(parameter, answer, list)}
        </option>
      ))}
      {!distinct.some(({ value }) => value === chosen) && (
        <option value={chosen} disabled>
          …
        </option>
      )}
    </Select>
  );
}

function Checkboxes({ legend, groups, list }: { legend: string; groups: ImportQuestion[]; list: PreviewedList }) {
  return groups.length === 0 ? null : (
    <fieldset class="field choices">
      <legend>{legend}</legend>
      {groups.map((one) => (
        <GroupCheckbox key={subjectOf(one)} of={one} list={list} />
      ))}
    </fieldset>
  );
}

function GroupCheckbox({ of, list }: Props) {
  const id = subjectOf(of);
  const [kind] = id.split("-");
  const [label, other] = kind === "person" ? of.cell.split(" ≠ ") : [of.cell];
  const count = Number(of.answers[0]?.shows);
  const remarks = [
    text.find(`doubt.${kind}`),
    (count > 1 || !ONE_ROW.test(id)) && text("group.rows", { count }),
  ].filter(Boolean);
  return (
    <label class="choice">
      <input
        type="checkbox"
        checked={(answerTo(of, list.parseOptions) ?? of.chosen) === `${id}:USE`}
        onChange={({ currentTarget }) => list.answer({ group: [`${id}:${currentTarget.checked ? "USE" : "SKIP"}`] })}
      />
      <span>
        <span>
          <bdi>{label || text.find(`rule.${kind}`)}</bdi> {remarks.length > 0 && `(${remarks.join(" ")})`}
        </span>
        {other && <bdi class="list-other">{other}</bdi>}
      </span>
    </label>
  );
}

function labelOf(parameter: string, { value, shows }: Schemas["ListAnswer"], { preview }: PreviewedList): string {
  if (parameter === "decimalMark") {
    // Do not group the digits: the result would look like the ambiguous number itself.
    return text(shows.includes(".") ? "mark.fraction" : "mark.whole", {
      number: shows.includes(".") ? formatDecimal(shows) : shows,
    });
  }
  if (parameter === "column") {
    const column = preview.columns[Number.parseInt(value, 10) - 1];
    return column ? text("column.with", { column: columnName(column), example: shows }) : text("column.none");
  }
  if (parameter === "repeated") {
    return text.find(`repeated.${value}`) ?? value;
  }
  if (parameter === "sheet" && value === "*") {
    return text("sheet.all");
  }
  return parameter === "rounded" ? formatDecimal(shows) : shows;
}

async function setDecimals(slug: string, weightDecimals: number): Promise<void> {
  const path = { idOrSlug: slug };
  const { etag } = await api.get("/api/v1/spaces/{idOrSlug}", { path });
  await api.patch("/api/v1/spaces/{idOrSlug}", { path, body: { weightDecimals }, ifMatch: etag });
}
