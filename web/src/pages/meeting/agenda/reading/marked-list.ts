// Assigns roles to the lines of an agenda whose items have marks (numbers or bullets). An unmarked line continues the
// title above it, is a sub-item, or is left out.

import type { MarkedLine } from "./list-marks";
import { endsMidSentence, isSentence, type LineRole, MIN_WRAPPED_LENGTH, startsLower, TAB_WIDTH } from "./pasted-lines";

/** A line of this length is wrapped, whatever follows it. */
const LONG_LINE = 65;

/** A line without a marker, with the lines around it. */
interface UnmarkedLineContext {
  line: MarkedLine;
  above: MarkedLine;
  below: MarkedLine | undefined;
  /** The roles of the lines above. */
  roles: readonly LineRole[];
  /** How much further the line is indented than its main item, in characters. */
  depth: number;
  isAfterList: boolean;
  /** Whether a line reaches the right margin, so that it may have been wrapped. */
  isFull(text: string): boolean;
}

export function markedRoles(lines: readonly MarkedLine[], mainLevel: string): LineRole[] {
  const items = lines.filter(({ level }) => level === mainLevel);
  const [first, last] = [lines.indexOf(items[0] as MarkedLine), lines.findLastIndex(({ mark }) => mark)];
  const margin = Math.max(...lines.slice(first, last + 2).map(({ text }) => text.length));
  const isFull = (text: string) => text.length >= Math.max(MIN_WRAPPED_LENGTH, 0.7 * margin);
  const roles: LineRole[] = [];
  let indent = 0;
  for (const [i, line] of lines.entries()) {
    if (i < first || line.text === "") {
      roles.push("out");
    } else if (line.mark) {
      indent = line.level === mainLevel ? line.indent : indent;
      roles.push(line.level === mainLevel ? "item" : "sub-item");
    } else {
      const [above, below] = [lines[i - 1] as MarkedLine, lines[i + 1]];
      const around = { line, above, below, roles, depth: line.indent - indent, isAfterList: i > last, isFull };
      roles.push(continuesTitle(around) ? "joined" : otherRole(around, items));
    }
  }
  return roles;
}

function continuesTitle(around: UnmarkedLineContext): boolean {
  const { line, above, roles, depth, isAfterList, isFull } = around;
  const { text } = line;
  if (above.mark?.title === "") {
    return true;
  }
  if (roles.at(-1) === "out") {
    // A title can continue after a page number.
    return above.text === "" && roles.at(-2) !== "out" && startsLower(text);
  }
  if (line.followsGap) {
    return !isAfterList && (startsLower(text) || (endsMidSentence(above.text) && isFull(above.text)));
  }
  if (endsMidSentence(above.text) && (!isAfterList || above.text.length >= 30)) {
    return true;
  }
  if (!isFull(above.text)) {
    return startsLower(text) && depth < TAB_WIDTH;
  }
  const isClosing = isAfterList && depth <= 0 && isSentence(text);
  const isList = above.text.endsWith(":") || (beginsList(around) && (depth > 0 || above.text.length < LONG_LINE));
  return startsLower(text) || !(isClosing || isList);
}

const hasSibling = ({ line, below }: UnmarkedLineContext) =>
  !!below && !below.mark && !below.followsGap && below.text !== "" && below.indent === line.indent;

/** Whether the line starts unmarked sub-items. It is no wrapped title: there, only the last line is short. */
function beginsList(around: UnmarkedLineContext): boolean {
  const { line, below, depth, isFull } = around;
  return (
    hasSibling(around) &&
    !isFull(line.text) &&
    !endsMidSentence(line.text) &&
    (depth >= TAB_WIDTH || !startsLower(below?.text ?? ""))
  );
}

function otherRole(around: UnmarkedLineContext, items: readonly MarkedLine[]): LineRole {
  const { line, above, below, roles, depth, isAfterList, isFull } = around;
  const { text } = line;
  const headsSection = !!below && items.includes(below) && below.mark?.count === 1;
  if (line.followsGap || roles.at(-1) === "out" || headsSection || isSentence(text) || isFull(text)) {
    return "out";
  }
  if (isAfterList && depth <= 0) {
    // After at most two marked items, an unmarked line can still be an item.
    return items.length > 2 || hasSibling(around) || /\p{N}/u.test(text) ? "out" : "item";
  }
  if (beginsList(around) || depth >= TAB_WIDTH || roles.at(-1) === "sub-item" || above.text.endsWith(":")) {
    return "sub-item";
  }
  const isPageNumber = /^\p{L}+ \p{Nd}$/u.test(text);
  return isPageNumber ? "out" : "joined";
}
