// Lets the user change which sheet and columns of an imported list are used for what.
import type { Schemas } from "../../../api/types";
import { Options, Select } from "../../../components/form/field";
import { messages } from "../../../i18n/messages";
import type { PreviewedList } from "./use-import-preview";

const text = messages<typeof import("../../../i18n/tables.en.json")>("tables");

export type ColumnMeaning = Schemas["ColumnMeaning"];

export function columnName({ number, caption, hidden }: Schemas["ListColumn"]): string {
  const name = caption || text("column", { number });
  return hidden ? `${name} (${text("rule.hidden")})` : name;
}

interface Props {
  list: PreviewedList;
  /** What a column can hold in this kind of list. */
  meanings: readonly ColumnMeaning[];
  isOpen: boolean;
}

export function ColumnMapping({ list, meanings, isOpen }: Props) {
  const { answer } = list;
  const { sheet, sheets, format } = list.preview;
  const columns = list.preview.columns.filter(({ header, example }) => header !== "" || example !== "");
  const isTable = format !== "VCARD" && columns.length > 1;
  if (!isTable && !isOpen && sheets.length < 2) {
    return null;
  }
  return (
    <details open={isOpen}>
      <summary>{text("columns.change")}</summary>
      <div class="list-columns">
        {sheets.length > 1 && (
          <Select
            name="sheet"
            label={text("sheet")}
            value={sheet ?? ""}
            onChange={({ currentTarget }) => answer({ sheet: currentTarget.value })}
          >
            <option value="*">{text("sheet.all")}</option>
            <Options of={sheets} label={String} />
          </Select>
        )}
        {columns.map((column) => (
          <Select
            key={column.number}
            name={`column-${column.number}`}
            label={columnName(column)}
            hint={<bdi>{column.example}</bdi>}
            value={column.meaning}
            onChange={({ currentTarget }) => answer({ column: [`${column.number}:${currentTarget.value}`] })}
          >
            <Options of={meanings} label={(meaning) => text(`meaning.${meaning}`)} />
          </Select>
        ))}
      </div>
    </details>
  );
}
