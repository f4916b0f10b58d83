// Splits a pasted agenda into lines, and has the tests that classify a line by its shape.

import { withoutEmphasis } from "./line-marks";

const AGENDA =
  "(?:vorläufige |provisional |draft )?(?:agenda|tagesordnung)|traktanden|ordre du jour|orden del día|جدول (?:ال)?أعمال";
/** Matches a line that only says "Agenda", in any supported language. */
export const AGENDA_CAPTION = new RegExp(`^[# ]*(?:${AGENDA})\\s*:?$`, "i");
export const TITLE_LINE = new RegExp(`^(?:${AGENDA})\\s|[\\s:–—-](?:${AGENDA})\\s*:$|[:–—-]\\s*(?:${AGENDA})$`, "i");
export const PAGE_NUMBER =
  /^(?:\p{L}+\.? \p{Nd}{1,2} \p{L}{2,3} \p{Nd}{1,2}|(?:\p{L}+\.? )?\p{Nd}{1,2} ?\/ ?\p{Nd}{1,2}|[-–] ?\p{Nd}{1,2} ?[-–])$/u;
/** A line that was wrapped has at least this many characters. */
export const MIN_WRAPPED_LENGTH = 40;
/** The width of a tab, in spaces. */
export const TAB_WIDTH = 8;

export interface PastedLine {
  text: string;
  indent: number;
  /** Whether an empty line, a rule or a page break stands above it. */
  followsGap: boolean;
}

/** A line's role. "joined" continues the title above it, and "out" is left out of the agenda. */
export type LineRole = "item" | "sub-item" | "joined" | "out";

/** Whether a line breaks off in the middle of a word or sentence. */
export const endsMidSentence = (text: string) =>
  /(?:\p{L}[-\u00ad]|[,&])$/u.test(text) || (text.length >= 18 && /\s\p{Ll}{1,3}$/u.test(text));

export const startsLower = (text: string) => /^[("“„«]?\p{Ll}/u.test(text);
export const isSentence = (text: string) => /[,.!?،]$/.test(text);

/** The lines that have a letter or digit, without the quoting of mails and spreadsheets. */
export function linesOf(pasted: string): PastedLine[] {
  const rows = pasted
    .normalize()
    .replace(/[\ufb00-\ufb06\ufb50-\ufdff\ufe70-\ufefc]/g, (ligature) => ligature.normalize("NFKC"))
    .replace(/[①-⑳]|\d\ufe0f?\u20e3/g, (circled) => `${Number.parseInt(circled.normalize("NFKC"), 10)})`)
    .replace(/[\u061c\u200b\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/g, "")
    // A spreadsheet quotes a cell that has line breaks or quotes.
    .replace(/(^|[\t;,])"((?:[^"\t]|"")*)"(?=[\t;,]|$)/gm, (whole, before: string, cell: string) =>
      /[\r\n]|""|^\d+$/.test(cell) || before !== "" ? before + cell.replace(/\s+/g, " ").replaceAll('""', '"') : whole,
    )
    .replaceAll("\f", "\n\n")
    .split(/\r\n|[\n\r\v\u0085\u2028\u2029]/)
    .map((row) =>
      row
        .replace(/^(?:> ?)+/, "")
        .replace(/^\|\s*(.*?)\s*\|\s*$/, (_, cells: string) => cells.replace(/\s*\|\s*/g, "\t")),
    );
  const hasText = (row = "") => /[\p{L}\p{N}]/u.test(row);
  return rows.flatMap((row, i) => {
    const indent = (/^\s*/.exec(row)?.[0] ?? "").replaceAll("\t", " ".repeat(TAB_WIDTH)).length;
    return hasText(row)
      ? { text: withoutEmphasis(row.trim()), indent, followsGap: i > 0 && !hasText(rows[i - 1]) }
      : [];
  });
}
