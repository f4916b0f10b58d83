// Decides which pasted lines have a mark (list number or bullet): those that fit the sequence and form of a list.

import { type ListMarker, possibleMarkersOf } from "./line-marks";
import { endsMidSentence, type PastedLine } from "./pasted-lines";

export interface MarkedLine extends PastedLine {
  mark: ListMarker | null;
  /** Marks with the same level are siblings. */
  level: string;
}

interface MarkerCandidate extends ListMarker {
  at: number;
}

const NUMBERED_LEVEL = "number";
/** The level of a numbered list that is nested in another numbered list. */
export const NESTED_LEVEL = "inner";

export function withListMarkers(lines: readonly PastedLine[]): MarkedLine[] {
  const all = lines.flatMap(({ text }, at) => possibleMarkersOf(text).map((mark) => ({ ...mark, at })));
  const marked = lines.map((line): MarkedLine => ({ ...line, mark: null, level: "" }));
  const undecided = (...forms: ListMarker["form"][]) =>
    all.filter(({ at, form }) => forms.includes(form) && !marked[at]?.mark);
  const accept = (marks: readonly MarkerCandidate[], levelOf: (mark: ListMarker, line: PastedLine) => string) => {
    for (const mark of marks) {
      const line = lines[mark.at] as PastedLine;
      marked[mark.at] = { ...line, mark, level: levelOf(mark, line) };
    }
  };
  // A single Markdown heading is the document's title, not a bullet.
  const hasOneHeading = undecided("bullet").filter(({ style }) => style === "#").length === 1;
  accept(
    undecided("bullet").filter(({ style }) => style !== "#" || !hasOneHeading),
    ({ style }, { indent }) => `bullet ${style}${indent}`,
  );
  accept(undecided("label"), () => NUMBERED_LEVEL);
  accept(letterMarkers(undecided("letter"), lines), ({ style }) => style);
  const digits = digitMarkers(undecided("digit"), undecided("bare"), lines.length);
  if (!digits.some(({ count }) => count === 2) && !marked.some(({ level }) => level === NUMBERED_LEVEL)) {
    accept(repeatedWords(undecided("word"), lines.length), () => NUMBERED_LEVEL);
    accept(ordinalMarkers(undecided("ordinal"), lines.length), () => NUMBERED_LEVEL);
  }
  const { outer, inner } = splitCounts(digits, marked);
  accept(outer, () => NUMBERED_LEVEL);
  accept(inner, () => NESTED_LEVEL);
  accept(dottedMarkers(undecided("dotted"), marked), ({ number }) => `dotted ${number.split(".").length}`);
  const times = undecided("time");
  accept(times.length > 1 && times.length > marked.filter(({ mark }) => mark).length ? times : [], () => "time");
  return withoutSecondNumbers(marked);
}

/** Keeps the letters and Roman numbers that continue or begin a sequence. A lone "A." is a name's initial. */
function letterMarkers(marks: readonly MarkerCandidate[], lines: readonly PastedLine[]): MarkerCandidate[] {
  const last = new Map<string, number>();
  return [...new Set(marks.map(({ at }) => at))].flatMap((at) => {
    const readings = marks.filter((one) => one.at === at);
    const step = ({ style, count }: ListMarker) => count - (last.get(style) ?? Number.NaN);
    const goesOn = ({ style, count }: ListMarker) =>
      marks.some((next) => next.at > at && next.style === style && next.count === count + 1);
    const isLoneSubItem = ({ number }: ListMarker) => /^[ai]$/.test(number) && (at > 0 || !!lines[at]?.indent);
    const mark =
      readings.find((one) => step(one) === 1) ??
      readings.find((one) => one.count === 1 && (goesOn(one) || last.has(one.style) || isLoneSubItem(one))) ??
      readings.find((one) => step(one) === 2 || (one.isCertain && marks.some((other) => other.at !== at)));
    last.set(mark?.style ?? "", mark?.count ?? 0);
    return mark ?? [];
  });
}

/** Keeps the digits that form a list. Those without punctuation must include 1 and 2 and be the majority. */
function digitMarkers(
  pointed: readonly MarkerCandidate[],
  bare: readonly MarkerCandidate[],
  lines: number,
): MarkerCandidate[] {
  const has = (marks: readonly ListMarker[], wanted: number) => marks.some(({ count }) => count === wanted);
  const onlyBare = bare.filter(({ at }) => !pointed.some((one) => one.at === at));
  const isBare = has(onlyBare, 1) && has(onlyBare, 2) && onlyBare.length > pointed.length;
  const marks = [...pointed, ...(isBare ? onlyBare : [])].sort((a, b) => a.at - b.at);
  const formsSequence =
    marks.length > 1
      ? has(marks, 1) || (marks.length * 2 > lines && marks.some(({ count }) => has(marks, count + 1)))
      : has(marks, 1) && (marks[0]?.at === 0 || lines === 2);
  return marks.filter(({ isCertain }) => formsSequence || isCertain);
}

/** Finds marks that repeat a word before numbers counting from 1: "Résolution n° 1", "Résolution n° 2". */
function repeatedWords(marks: readonly MarkerCandidate[], lines: number): MarkerCandidate[] {
  const lists = marks.map((first) => marks.filter(({ style }) => style === first.style));
  const counting = lists.filter(
    (list) => list[0]?.count === 1 && list.some(({ count }) => count === 2) && list.some(({ title }) => title !== ""),
  );
  const onOwnLines = lists.filter((list) => list.length > 2 && list.every(({ count }, i) => count === i + 1));
  return [...counting, ...onOwnLines].find(({ length }) => length > 1 && length * 3 > lines) ?? [];
}

/**
 * Finds numbers written as words: they all differ and have the same ending. Before a colon, only an ordinal's ending
 * distinguishes them from a topic, as in "Roof: repair".
 */
function ordinalMarkers(marks: readonly MarkerCandidate[], lines: number): MarkerCandidate[] {
  const endings = [
    /^\S+\s?\.\s?[-–—]$/,
    /^\S+(?:اً|ا| عشر)\s?\P{L}$/u,
    /^\S+(?:o|ens|ment|i[eè][rm]e(?: \S+)?)\s?[:.–—-]$/,
    /^\p{L}+[.)]$/u,
  ];
  const lists = endings.map((ending) => marks.filter(({ style }) => ending.test(style)));
  const fits = (list: MarkerCandidate[], i: number) =>
    list.length > (i < 2 ? 1 : 2) &&
    list.length * (i === 0 ? 4 : 2) > lines &&
    list.every(({ title }) => i === 0 || title !== "") &&
    new Set(list.map(({ style }) => style)).size === list.length;
  return (lists.find(fits) ?? []).map((mark, i) => ({ ...mark, count: i + 1, number: String(i + 1) }));
}

/**
 * Separates the main numbering from one that restarts inside an item, and drops numbers that belong to neither, such as
 * a wrapped date. Gaps, moved lines and repeats are common after editing, so they are kept.
 */
function splitCounts(digits: readonly MarkerCandidate[], lines: readonly MarkedLine[]) {
  const labels = lines.flatMap(({ mark, level }, at) => (mark && level === NUMBERED_LEVEL ? { ...mark, at } : []));
  const all = [...digits, ...labels].sort((a, b) => a.at - b.at);
  const outer: MarkerCandidate[] = [];
  const inner: MarkerCandidate[] = [];
  let [last, lastInner] = [undefined as MarkerCandidate | undefined, 0];
  for (const [i, mark] of all.entries()) {
    const { at, count } = mark;
    const [line, above] = [lines[at] as MarkedLine, lines[at - 1]];
    const expected = (last?.count ?? 0) + 1;
    const resumes = all.slice(i + 1).some((one) => one.count === expected);
    const isDeeper = !!last && line.indent > (lines[last.at]?.indent ?? 0) + 1;
    const restarts =
      count === 1 && !mark.number.match(/\D/) && outer.concat(labels).some((one) => one.at < at && one.count === 1);
    const isSection = !resumes && (line.followsGap || (!above?.mark && all[i - 1]?.at !== at - 1));
    const isInner =
      (lastInner > 0 && count === lastInner + 1 && (count !== expected || resumes || isDeeper)) ||
      (count === 1 &&
        (isDeeper || last?.form === "label" || (restarts && !isSection && all.some((one) => one.count > 1))));
    const isFar = count > expected + 2 && count > all.length + 2 && all[i + 1]?.count !== count + 1;
    const isTaken = count !== last?.count && all.some((one) => one !== mark && one.number === mark.number);
    const wraps = endsMidSentence(above?.text ?? "") && !line.followsGap;
    const isStray =
      count === expected
        ? all[i + 1]?.number === mark.number &&
          (wraps || (!last && all[i + 1]?.at !== at + 1 && all[i + 2]?.count === 2))
        : (isFar && all.length > 1) || (resumes && (isTaken || wraps));
    if (labels.includes(mark) || !(isInner || (isStray && !mark.isCertain))) {
      [last, lastInner] = [mark, 0];
      outer.push(mark);
    } else if (isInner) {
      lastInner = count;
      inner.push(mark);
    }
  }
  // "1. Vorsitzender" and "2. Vorsitzender" are offices, unless an indent or a bracket makes them a list.
  const isOffice = (mark: MarkerCandidate) =>
    inner.some((one) => Math.abs(one.at - mark.at) === 1 && one.title === mark.title) ||
    (!mark.isCertain && (lines[mark.at]?.indent ?? 0) <= (lines[outer[0]?.at ?? 0]?.indent ?? 0));
  return {
    outer,
    inner: inner.map((mark) => (isOffice(mark) ? { ...mark, title: lines[mark.at]?.text ?? "" } : mark)),
  };
}

/** Keeps dotted numbers that form a sequence, such as "2.1", "2.2". Rejects "18.00" and "2.5 million". */
function dottedMarkers(marks: readonly MarkerCandidate[], lines: readonly MarkedLine[]): MarkerCandidate[] {
  const last = new Map<string, number>();
  return marks.filter(({ number, count, at }) => {
    const parent = number.replace(/\.\d+$/, "");
    const step = count - (last.get(parent) ?? 0);
    const hasFamily =
      marks.length > 1 || lines.slice(0, at).some(({ mark }) => mark?.number === parent && mark.form !== "bullet");
    const fits = hasFamily && !/\.0/.test(number) && (step === 1 || (step === 2 && count < 10));
    last.set(fits ? parent : "", count);
    return fits;
  });
}

/** If lines have two marks, keeps the second: Word puts its own "1." or bullet before a typed "TOP 1:". */
function withoutSecondNumbers(lines: readonly MarkedLine[]): MarkedLine[] {
  const level = lines.find(({ level }) => level === NUMBERED_LEVEL)?.level ?? lines.find(({ mark }) => mark)?.level;
  const items = lines.filter((line) => line.mark && line.level === level);
  const seconds = items.map(({ mark }, i) =>
    possibleMarkersOf(mark?.title ?? "").find(
      ({ form, style, count, title }) =>
        title !== "" &&
        (form === "label" || (count === i + 1 && (form === "digit" || (form === "word" && /\P{L}/u.test(style))))),
    ),
  );
  const found = seconds.flatMap((mark) => mark ?? []);
  const isList =
    seconds[0]?.count === 1 &&
    (found.every(({ form }) => form === "label")
      ? found.length * 2 > items.length
      : items.length > 1 && new Set(found.map(({ title }) => title)).size === items.length);
  return lines.map((line) => ({ ...line, mark: (isList && seconds[items.indexOf(line)]) || line.mark }));
}
