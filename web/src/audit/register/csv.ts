// Reads CSV as spreadsheets save it, and writes CSV with formulas escaped.

export const SEPARATORS = ["\t", ";", ",", "|"];

/** Matches the start of a spreadsheet formula, also after the cell separator of another locale. */
const FORMULA = /(^|[,;\t\r\n])(?=["\s]*[=+\-@\uff1d\uff0b\uff0d\uff20])/g;
// biome-ignore lint/suspicious/noControlCharactersInRegex: old programs end a file with one
const INVISIBLE = /[\x1a\u200b\u200e\u200f\ufeff]/g;

/** A row that is not empty. */
export interface CsvRow {
  line: number;
  cells: string[];
  /** Whether it has a quote that is not closed. */
  isOpen?: boolean;
}

/** UTF-16 and UTF-8 are recognised. Any other file is taken for Windows-1252. */
export function decodeText(file: Uint8Array): string {
  const hasMark = file[0] === 0xfe || file[0] === 0xff;
  const firstZero = file.subarray(0, 200).indexOf(0);
  if (hasMark || firstZero >= 0) {
    return new TextDecoder((hasMark ? file[0] === 0xfe : firstZero % 2 === 0) ? "utf-16be" : "utf-16le").decode(file);
  }
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(file);
  } catch {
    return new TextDecoder("windows-1252").decode(file);
  }
}

export function parseCsvRows(file: string, separator: string, maxRows = Number.POSITIVE_INFINITY): CsvRow[] {
  const text = `${file.replace(INVISIBLE, "").replace(/\r+\n|\r/g, "\n")}\n`;
  const rows: CsvRow[] = [];
  let row: CsvRow = { line: 1, cells: [] };
  let [cell, isQuoted, line] = ["", false, 1];
  for (let at = 0; at < text.length && rows.length < maxRows; at++) {
    const character = text.charAt(at);
    line += character === "\n" ? 1 : 0;
    if (character === '"' && isQuoted && text[at + 1] === '"') {
      cell += text[at++];
    } else if (character === '"' && (isQuoted || cell.trim() === "")) {
      isQuoted = !isQuoted;
    } else if (isQuoted || (character !== separator && character !== "\n")) {
      cell += character;
    } else {
      row.cells.push(unwrap(cell.trim()));
      cell = "";
      if (character === "\n") {
        rows.push(...(row.cells.some(Boolean) ? [row] : []));
        row = { line, cells: [] };
      }
    }
  }
  return isQuoted ? [...rows, { line: row.line, cells: [], isOpen: true }] : rows;
}

/** Removes the wrappers that keep a spreadsheet from converting a value. */
const unwrap = (cell: string) => /^="(.*)"$/s.exec(cell)?.[1] ?? cell.replace(/^'/, "");

export function csvLine(cells: readonly string[]): string {
  const written = cells
    .map((cell) => cell.replace(FORMULA, "$1'"))
    .map((cell) => (/^[\w .-]*$/.test(cell) ? cell : `"${cell.replaceAll('"', '""')}"`));
  return `${written.join()}\r\n`;
}
