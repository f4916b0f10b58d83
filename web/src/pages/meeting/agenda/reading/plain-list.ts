// Reads an agenda whose main items have neither numbers nor bullets.

import { type MarkedLine, NESTED_LEVEL } from "./list-marks";
import {
  endsMidSentence,
  isSentence,
  type LineRole,
  MIN_WRAPPED_LENGTH,
  startsLower,
  TITLE_LINE,
} from "./pasted-lines";

/** The level of the main items' marks (numbers or bullets). Null if only sub-items have marks, or no line has. */
export function mainLevel(lines: readonly MarkedLine[]): string | null {
  const marked = lines.filter(({ mark }) => mark);
  const [first, last] = [marked[0], marked.at(-1)];
  if (!first || !last) {
    return null;
  }
  // Bullets above a numbered list belong to the cover letter, unless they continue below the list.
  const counted = marked.find(
    ({ mark, indent, level }) => mark?.number && indent <= first.indent && level !== NESTED_LEVEL,
  );
  const main = first.level === last.level || !counted ? first : counted;
  const titles = unmarkedTitles(lines, lines.indexOf(first), lines.indexOf(last));
  const before = titles.filter((line) => lines.indexOf(line) < lines.indexOf(first));
  if (before.length === 0 || before.some(({ text }) => isSentence(text) || TITLE_LINE.test(text))) {
    return marked.length === 1 && titles.length > 1 && first === lines[0] ? null : main.level;
  }
  const size = marked.filter(({ level }) => level === main.level).length;
  const goesOn = titles.length > before.length;
  if (main.level === "a") {
    return goesOn || before.length > 1 ? null : main.level;
  }
  const isIndented = main.indent > (before.at(-1)?.indent ?? 0);
  const isInside =
    main.mark?.form === "bullet" || main.mark?.form === "word"
      ? isIndented || titles.length >= Math.min(3, size)
      : size < 3 && (isIndented || (titles.length > size && main.mark?.form !== "label"));
  return goesOn && isInside ? null : main.level;
}

/** The lines that could be items without a mark, in the paragraphs that have the marks. */
function unmarkedTitles(lines: readonly MarkedLine[], firstMark: number, lastMark: number): MarkedLine[] {
  const begin = lines.findLastIndex(({ followsGap }, i) => followsGap && i <= firstMark);
  const end = lines.findIndex(({ followsGap }, i) => followsGap && i > lastMark);
  return lines.filter(({ mark, text }, i) => {
    const above = lines[i - 1];
    const continues = startsLower(text) || endsMidSentence(above?.text ?? "") || above?.mark?.title === "";
    return i >= begin && (end < 0 || i < end) && !mark && text !== "" && !continues;
  });
}

/** For an unnumbered list: keeps the numbers of "Motion 1: Roof" and "1. Vorsitzender" as part of the titles. */
export function withPlainTitles(lines: readonly MarkedLine[]): MarkedLine[] {
  return lines.map((line, i) => {
    const { mark, text, indent } = line;
    const isDoubtful = i > 0 && mark?.form === "digit" && !mark.isCertain && indent <= (lines[0]?.indent ?? 0);
    return {
      ...line,
      mark: mark?.form === "word" || mark?.form === "time" ? null : isDoubtful ? { ...mark, title: text } : mark,
    };
  });
}

/** Each line is an item, unless it is the title of the list or was wrapped. Marked or indented ones are sub-items. */
export function plainRoles(lines: readonly MarkedLine[]): LineRole[] {
  let item: MarkedLine | undefined;
  return lines.map((line, i) => {
    if (line.text === "" || (i === 0 && hasTitleLine(lines))) {
      return "out";
    }
    if (item && !startsLower(item.text) && isWrapped(line, lines[i - 1]?.text ?? "")) {
      return "joined";
    }
    if (item && (line.mark || line.indent > item.indent + 1)) {
      return "sub-item";
    }
    item = line;
    return "item";
  });
}

/** Whether the first line is a title: it names the agenda, or stands apart with a year, colon or capitals. */
function hasTitleLine([first, ...rest]: readonly MarkedLine[]): boolean {
  const { text = "", mark } = first ?? {};
  const standsApart = rest.length > 1 && rest.every(({ followsGap }, i) => followsGap === (i === 0));
  return !mark && rest.length > 0 && (TITLE_LINE.test(text) || (standsApart && /\d{4}|:$|^\P{Ll}*\p{Lu}$/u.test(text)));
}

function isWrapped({ text, mark, followsGap }: MarkedLine, above: string): boolean {
  const isCut =
    /\p{L}[-\u00ad]$/u.test(above) ||
    (above.length >= MIN_WRAPPED_LENGTH && (endsMidSentence(above) || startsLower(text)));
  return isCut && !mark && !followsGap;
}
