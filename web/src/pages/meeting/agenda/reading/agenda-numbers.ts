// Gives the items of a pasted agenda their numbers: the secretary's own, and "2a" for a sub-item of item 2.

import type { ListMarker } from "./line-marks";

const MAX_LENGTH = 12;

/** An item as it was pasted, before numbering. */
export interface OutlineItem {
  title: string;
  mark: ListMarker | null;
  /** Null for a main item. Sub-items with the same level are siblings. */
  level: string | null;
}

export interface AgendaEntry {
  title: string;
  number: string;
  /** The index of the item that it is a sub-item of. */
  parent: number | null;
}

/** Numbers the items. Keeps the pasted numbers unless they repeat; in that case renumbers from 1. */
export function numberItems(items: readonly OutlineItem[]): AgendaEntry[] {
  const own = count(items, true);
  return new Set(own.map(({ number }) => number)).size === own.length ? own : count(items, false);
}

function count(items: readonly OutlineItem[], keepsOwn: boolean): AgendaEntry[] {
  const entries: AgendaEntry[] = [];
  /** The most recent item at each open nesting level, outermost first. */
  let open: { level: string | null; at: number; count: number }[] = [];
  for (const [at, { title, mark, ...item }] of items.entries()) {
    const own = (keepsOwn && mark?.number) || null;
    const level = at === 0 ? null : (item.level ?? levelByNumber(items, at));
    const depth = level === null ? 0 : open.findIndex((one) => one.level === level) >>> 0;
    const parent = open.slice(0, depth).at(-1)?.at ?? null;
    const count = (own && parent === null && mark?.count) || (open[depth]?.count ?? 0) + 1;
    const number =
      parent === null ? (own ?? String(count)) : subItemNumber(entries[parent]?.number ?? "", own, mark, count);
    open = [...open.slice(0, depth), { level, at, count }];
    entries.push({ title, number: number.length > MAX_LENGTH ? String(at + 1) : number, parent });
  }
  return entries;
}

/** "TOP 2.1" is a sub-item of "TOP 2". So are "2a" and "2b", while a lone "2a" was inserted after it. */
function levelByNumber(items: readonly OutlineItem[], at: number): string | null {
  const [, main, rest = ""] = /^(\d+)(\D.*)$/.exec(items[at]?.mark?.number ?? "") ?? [];
  const has = (number: string) => items.some(({ mark }) => mark?.number === number);
  const isSubItem = main && has(main) && (rest.startsWith(".") || has(`${main}b`));
  return isSubItem ? `number ${rest.split(".").length}` : null;
}

function subItemNumber(parent: string, own: string | null, mark: ListMarker | null, count: number): string {
  if (own !== null && /^\d+\D/.test(own)) {
    return own;
  }
  const takesLetter = /\d$/.test(parent) && count <= 26;
  const isLetter = own === null || mark?.style.toLowerCase() === "a";
  return isLetter && takesLetter ? parent + (own ?? String.fromCharCode(96 + count)) : `${parent}.${own ?? count}`;
}
