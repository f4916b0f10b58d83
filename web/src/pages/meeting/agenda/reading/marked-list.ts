// Assigns roles to the lines of an agenda whose items have marks (numbers or bullets). An unmarked line continues the
// title above it, is a sub-item, or is left out.

import type { MarkedLine } from "./list-marks";
import { breaksOff, FULL_LINE, isSentence, type Role, startsLower, TAB } from "./pasted-lines";

/** A line of this length is wrapped, whatever follows it. */
const LONG_LINE = 65;

/** A line without a mark, and what stands around it. */
interface Surroundings {
  line: MarkedLine;
  above: MarkedLine;
  below: MarkedLine | undefined;
  /** The roles of the lines above. */
  roles: readonly Role[];
  /** How much further the line is indented than its main item, in characters. */
  depth: number;
  isAfterList: boolean;
  /** Whether a line reaches the right margin, so that it may have been wrapped. */
  isFull(text: string): boolean;
}

export function markedRoles(lines: readonly MarkedLine[], mainLevel: string): Role[] {
  const items = lines.filter(({ level }) => level === mainLevel);
  const [first, last] = [lines.indexOf(items[0] as MarkedLine), lines.findLastIndex(({ mark }) => mark)];
  const margin = Math.max(...lines.slice(first, last + 2).map(({ text }) => text.length));
  const isFull = (text: string) => text.length >= Math.max(FULL_LINE, 0.7 * margin);
  const roles: Role[] = [];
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

function continuesTitle(around: Surroundings): boolean {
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
    return !isAfterList && (startsLower(text) || (breaksOff(above.text) && isFull(above.text)));
  }
  if (breaksOff(above.text) && (!isAfterList || above.text.length >= 30)) {
    return true;
  }
  if (!isFull(above.text)) {
    return startsLower(text) && depth < TAB;
  }
  const isClosing = isAfterList && depth <= 0 && isSentence(text);
  const isList = above.text.endsWith(":") || (beginsList(around) && (depth > 0 || above.text.length < LONG_LINE));
  return startsLower(text) || !(isClosing || isList);
}

const hasSibling = ({ line, below }: Surroundings) =>
  !!below && !below.mark && !below.followsGap && below.text !== "" && below.indent === line.indent;

/** Whether the line starts unmarked sub-items. It is no wrapped title: there, only the last line is short. */
function beginsList(around: Surroundings): boolean {
  const { line, below, depth, isFull } = around;
  return (
    hasSibling(around) &&
    !isFull(line.text) &&
    !breaksOff(line.text) &&
    (depth >= TAB || !startsLower(below?.text ?? ""))
  );
}

function otherRole(around: Surroundings, items: readonly MarkedLine[]): Role {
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
  if (beginsList(around) || depth >= TAB || roles.at(-1) === "sub-item" || above.text.endsWith(":")) {
    return "sub-item";
  }
  const isPageNumber = /^\p{L}+ \p{Nd}$/u.test(text);
  return isPageNumber ? "out" : "joined";
}
