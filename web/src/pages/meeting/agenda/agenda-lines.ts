// Reads the items of an agenda that was pasted from a word processor, a PDF, a spreadsheet or a mail.

import { type AgendaEntry, numberItems, type OutlineItem } from "./reading/agenda-numbers";
import { withoutEmphasis } from "./reading/line-marks";
import { type MarkedLine, withListMarkers } from "./reading/list-marks";
import { markedRoles } from "./reading/marked-list";
import {
  AGENDA_CAPTION,
  type LineRole,
  linesOf,
  PAGE_NUMBER,
  type PastedLine,
  startsLower,
} from "./reading/pasted-lines";
import { mainLevel, plainRoles, withPlainTitles } from "./reading/plain-list";

/** Later lines are not parsed: no agenda is that long, and parsing runs at each keystroke. */
const MAX_LINES = 400;

export interface Agenda {
  entries: AgendaEntry[];
  /** The lines that are no part of an item. */
  leftOut: string[];
  /** The lines that continue the title above them. */
  joined: string[];
}

/** Parses a pasted agenda. Lines in `taken` always become items, whatever they look like. */
export function readAgenda(pasted: string, taken: readonly string[] = []): Agenda {
  const all = linesOf(pasted);
  const { lines, roles } = readList(all.slice(0, MAX_LINES));
  const items: OutlineItem[] = [];
  const agenda: Agenda = { entries: [], leftOut: [], joined: [] };
  for (const [i, { text, indent }] of all.entries()) {
    const [role = "out", above] = [roles[i], items.at(-1)];
    if (taken.includes(tidy(text))) {
      items.push({ title: text, mark: null, level: null });
    } else if (role === "out") {
      agenda.leftOut.push(tidy(text));
    } else if (role === "joined" && above) {
      agenda.joined.push(...(above.title === "" ? [] : [tidy(text)]));
      above.title = join(above.title, text);
    } else {
      const { mark, level } = lines[i] as MarkedLine;
      const sibling = indent === all[i - 1]?.indent && above?.level;
      // A line that only says "Motion 1" is itself the title, unless the title follows on the next line.
      const isTitle = !mark || (mark.form === "word" && mark.title === "" && roles[i + 1] !== "joined");
      items.push({
        title: isTitle ? text : mark.title,
        mark,
        level: role === "item" ? null : level || sibling || "unmarked",
      });
    }
  }
  const titled = items.map((item) => ({ ...item, title: tidy(item.title) })).filter(({ title }) => title !== "");
  return { ...agenda, entries: numberItems(titled) };
}

/** Finds each line's number or bullet and its role. Drops page numbers and the cover letter above "Agenda". */
function readList(pasted: readonly PastedLine[]): { lines: MarkedLine[]; roles: LineRole[] } {
  const lines = withListMarkers(pasted.map((line) => (PAGE_NUMBER.test(line.text) ? { ...line, text: "" } : line)));
  const caption = lines.findIndex(
    ({ text, followsGap }, i) =>
      AGENDA_CAPTION.test(text) && (i === 0 || followsGap || text.endsWith(":") || lines[i + 1]?.mark?.count === 1),
  );
  const start = lines.some(({ mark }, i) => i < caption && mark?.count === 2) ? 0 : caption + 1;
  const [letter, list] = [lines.slice(0, start), lines.slice(start)];
  const level = mainLevel(list);
  const items = level === null ? withPlainTitles(list) : list;
  const roles = level === null ? plainRoles(items) : markedRoles(items, level);
  return { lines: [...letter, ...items], roles: [...letter.map((): LineRole => "out"), ...roles] };
}

/** Formats titles as agenda text. Adds numbers only if needed, because plain lines are easier to edit. */
export function agendaText(titles: readonly string[], numbers: readonly (string | null)[] = []): string {
  const plain = titles.join("\n");
  const label = (i: number) => (/^(?:\d\d?(?:\.\d\d?)*|\d\d?[a-z])$/.test(numbers[i] ?? "") ? numbers[i] : i + 1);
  const { entries } = readAgenda(plain);
  const readsBack =
    entries.length === titles.length && entries.every(({ title, parent }, i) => title === titles[i] && parent === null);
  return readsBack && !numbers.some(Boolean) ? plain : titles.map((title, i) => `${label(i)}) ${title}`).join("\n");
}

const tidy = (title: string) =>
  withoutEmphasis(
    title
      .replaceAll("\u00ad", "")
      .replace(/[\s\p{Cc}]+/gu, " ")
      .trim(),
  );

/** Joins a wrapped line. Drops a trailing hyphen, except in "Covid-Hilfe" or "Kassen- und Prüfbericht". */
function join(above: string, line: string): string {
  if (!/\p{L}[-\u00ad]$/u.test(above) || /^(?:und|oder|bzw\.|and|or) /.test(line)) {
    return `${above} ${line}`;
  }
  return (startsLower(line) ? above.slice(0, -1) : above) + line;
}
