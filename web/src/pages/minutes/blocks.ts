// Builds the blocks of a PDF (paragraphs and tables), split so that they fit the API's size limits and the page.
import type { Schemas } from "../../api/types";

export type Block = Schemas["PdfBlock"];
export type Table = string[][];

/** Long texts are split, after a sentence or a word if possible: a block takes 2,000 UTF-16 units, a cell 1,000. */
const BLOCK_PART = /\u00a0{0,24}\S(?:.{0,980}$|.{500,980}[.·](?=\s)|.{0,980}(?=\s))|\S{1,999}/gmu;
const CELL_PART = /\S.{0,498}(?=\s|$)|\S{1,499}/gu;
/** The maximum number of columns in a table, not counting the first. */
const MAX_COLUMNS = 6;

/** A table with more rows may run over the end of a page. */
export const MAX_ROWS_ON_A_PAGE = 14;

/** Turns each line into a block, or into several if it is too long. */
export function paragraphs(text: string, type: Block["type"] = "PARAGRAPH"): Block[] {
  return (text.match(BLOCK_PART) ?? []).map((part) => ({ type, text: part.trimEnd() }));
}

/** Keeps the blocks on one page. */
export function keepTogether(blocks: readonly Block[]): Block[] {
  return blocks.map((block, i) => (i === 0 ? block : { ...block, keepWithPrevious: true }));
}

/** Splits a wide table. Each part repeats the first column; later ones leave out the rows that are empty in them. */
export function tables(table: Table): Block[] {
  const parts = Math.max(1, Math.ceil(((table[0]?.length ?? 1) - 1) / MAX_COLUMNS));
  return Array.from({ length: parts }, (_, part) => ({
    type: "TABLE",
    rows: splitLongCells(
      table
        .map(([name = "", ...cells]) => [name, ...cells.slice(part * MAX_COLUMNS, (part + 1) * MAX_COLUMNS)])
        .filter((row, i) => part === 0 || i === 0 || row.slice(1).some((cell) => cell !== "")),
    ),
  }));
}

/** Splits cells that are too long across additional rows. */
export function splitLongCells(table: Table): Table {
  return table.flatMap((row) => {
    const cells = row.map((cell) => cell.match(CELL_PART) ?? [""]);
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, i) =>
      cells.map((parts) => parts[i] ?? ""),
    );
  });
}

/** The API's limits for one document. */
const MAX_TEXTS = 8000;
const MAX_CHARACTERS = 300_000;

/** Splits blocks into as few documents as the API's limits allow. */
export function splitIntoDocuments(blocks: readonly Block[]): Block[][] {
  const all: Block[][] = [[]];
  let [texts, characters] = [0, 0];
  for (const block of blocks) {
    const own = [block.text ?? "", ...(block.rows ?? []).flat()];
    const { length } = own.join("");
    if (texts + own.length > MAX_TEXTS || characters + length > MAX_CHARACTERS) {
      all.push([]);
      [texts, characters] = [0, 0];
    }
    all.at(-1)?.push(block);
    texts += own.length;
    characters += length;
  }
  return all;
}
