// All rows of an imported list in one table. Mistakes come first, and are corrected in place.
import type { ComponentChildren } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { Schemas } from "../../../api/types";
import { Button } from "../../../components/form/button";
import { Field } from "../../../components/form/field";
import { useId } from "../../../components/form/use-id";
import { messages } from "../../../i18n/messages";
import type { ListPreview, PreviewedList } from "./use-import-preview";

const text = messages<typeof import("../../../i18n/tables.en.json")>("tables");
const PAGE_SIZE = 20;

type UsedRow = Schemas["ListRow"];
type LeftOutRow = Schemas["LeftOutRow"];

export interface RowTableProps {
  list: PreviewedList;
  /** Formats a weight. If undefined, the table has no weight column. */
  weight: ((weight: string) => string) | undefined;
  /** Returns further details of a row, such as its role. */
  details?(row: UsedRow): string;
  /** Renders a button for a row that is left out. */
  action?(row: LeftOutRow): ComponentChildren;
}

export function RowTable({ list, weight, details, action }: RowTableProps) {
  const [shown, setShown] = useState(PAGE_SIZE);
  const [search, setSearch] = useState("");
  const all = useMemo(() => inOrder(list.preview), [list.preview]);
  const isLong = all.length > PAGE_SIZE;
  const sought = isLong ? search.trim().toLowerCase() : "";
  const rows = sought ? all.filter((row) => textOf(row).toLowerCase().includes(sought)) : all;
  return (
    <>
      {isLong && (
        <Field
          name="row-search"
          type="search"
          label={text("search")}
          value={search}
          onInput={({ currentTarget }) => setSearch(currentTarget.value)}
        />
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it is scrolled by keyboard too */}
      <section class="list-rows" aria-label={text("rows")} tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th scope="col">{text("line")}</th>
              <th scope="col">{text("person")}</th>
              {weight && (
                <th scope="col" class="number">
                  {text("meaning.WEIGHT")}
                </th>
              )}
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, shown).map((row, i) =>
              "rule" in row ? (
                <tr
                  key={`${row.cell?.row ?? `${i} ${row.text}`} ${row.rule}`}
                  class={row.invalid ? "list-mistake" : "quiet"}
                >
                  <td>{row.number || ""}</td>
                  <td colSpan={weight ? 2 : 1}>
                    <div class="list-cell">
                      <bdi>{row.text}</bdi>
                      {row.cell ? (
                        <CellForm key={row.cell.text} row={row} cell={row.cell} list={list} />
                      ) : (
                        <em>
                          {row.invalid || row.rule === "added"
                            ? reasonOf(row)
                            : text("left-out", { reason: reasonOf(row) })}
                        </em>
                      )}
                      {action?.(row)}
                    </div>
                  </td>
                </tr>
              ) : (
                <tr key={`${row.number} ${row.person} ${row.name}`}>
                  <td>{row.number}</td>
                  <td>
                    <div class="list-cell">
                      {row.name && <strong dir="auto">{row.name}</strong>}
                      {row.person && row.person !== row.userId && <bdi>{row.person}</bdi>}
                      <bdi class="quiet">{details?.(row)}</bdi>
                    </div>
                  </td>
                  {weight && (
                    <td class="number">
                      {row.weight && row.weightBefore && row.weightBefore !== row.weight ? (
                        <>
                          <del class="quiet">{weight(row.weightBefore)}</del> <strong>{weight(row.weight)}</strong>
                        </>
                      ) : row.weight ? (
                        weight(row.weight)
                      ) : (
                        "–"
                      )}
                    </td>
                  )}
                </tr>
              ),
            )}
          </tbody>
        </table>
        {rows.length > shown && (
          <Button
            kind="more"
            label={text("more", { number: rows.length - shown })}
            onClick={() => setShown(shown + 10 * PAGE_SIZE)}
          />
        )}
      </section>
    </>
  );
}

function inOrder({ rows, leftOut, unchangedRows = [] }: ListPreview): (UsedRow | LeftOutRow)[] {
  const others = [...rows, ...leftOut.filter((row) => !row.invalid)].sort((a, b) => a.number - b.number);
  return [...leftOut.filter((row) => row.invalid), ...others, ...unchangedRows];
}

const textOf = (row: UsedRow | LeftOutRow) => ("rule" in row ? row.text : `${row.name ?? ""} ${row.person}`);

const reasonOf = ({ rule, message }: LeftOutRow) => text.find(`rule.${rule}`) ?? message;

/** Edits an invalid cell. It also submits on blur, so that no correction is lost when the list is sent. */
function CellForm({ row, cell, list }: { row: LeftOutRow; cell: Schemas["ListCell"]; list: PreviewedList }) {
  const id = useId();
  const [typed, setTyped] = useState(cell.text);
  const correct = (event: Event) => {
    event.preventDefault();
    const { corrections = [] } = list.parseOptions;
    const last = corrections.filter((one) => one.row === cell.row && one.column === cell.column).pop() ?? cell;
    if (typed !== last.text) {
      list.answer({ corrections: [...corrections, { ...cell, text: typed }] });
    }
  };
  return (
    <form class="field list-correction" onSubmit={correct}>
      <p class="error" id={id}>
        {reasonOf(row)}
      </p>
      <input
        dir="auto"
        aria-label={`${text("line")} ${row.number}`}
        aria-describedby={id}
        spellcheck={false}
        maxLength={2000}
        value={typed}
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        onChange={correct}
      />
      <Button type="submit" kind="small" label={text("correct")} />
    </form>
  );
}
