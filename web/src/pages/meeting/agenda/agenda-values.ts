// Keeps the settings of items with their lines while the text of the agenda is edited.

import { agendaText, readAgenda } from "./agenda-lines";
import { type ItemKind, withItemKind } from "./item-kinds";
import { type ItemRequest, type ItemValues, itemRequest, itemValuesOf, newItem, type SpaceFacts } from "./item-values";
import { guessKind } from "./kind-guess";
import type { AgendaEntry } from "./reading/agenda-numbers";

export const MAX_ITEMS = 50;

export interface AgendaItem extends ItemValues {
  /** Identifies the item when its line moves. */
  key: number;
  number: string;
  /** The last parse of the item's line. A saved title or number is kept until the line changes. */
  line: Pick<AgendaEntry, "title" | "number">;
}

export interface AgendaValues {
  lines: string;
  /** Lines that the user turned into items, although the parser had not read them as items. */
  taken: readonly string[];
  items: readonly AgendaItem[];
  /** Items with settings whose lines were deleted. A line that is pasted back gets its settings back. */
  removed: readonly AgendaItem[];
}

export const NO_AGENDA: AgendaValues = { lines: "", taken: [], items: [], removed: [] };

/** The number of an item as the agenda shows it. */
export const numberAt = ({ number }: { number?: string | null }, i: number) => number ?? String(i + 1);

export function agendaValuesOf(stored: readonly ItemRequest[], facts: SpaceFacts): AgendaValues {
  const lines = agendaText(
    stored.map(({ title }) => title),
    stored.map(({ number }) => number ?? null),
  );
  const { entries } = readAgenda(lines);
  const items = stored.map((item, key) => {
    const number = numberAt(item, key);
    const line = (entries.length === stored.length && entries[key]) || { title: item.title, number };
    return { ...itemValuesOf(item, facts), key, number, line };
  });
  return { ...NO_AGENDA, lines, items };
}

/** Builds the items' requests. Numbers are sent only if one of them differs from its position. */
export function agendaRequest({ items }: AgendaValues, facts: SpaceFacts): ItemRequest[] {
  const hasOwnNumbers = items.some(({ number }, i) => number !== String(i + 1));
  return items.map((item, i) => {
    const isKept = item.stored && numberAt(item.stored, i) === item.number;
    const number = isKept ? (item.stored?.number ?? null) : hasOwnNumbers ? item.number : null;
    return { ...itemRequest(item, facts), number };
  });
}

/** Applies new text. Matches lines to items by title, and edited lines by position or similar title. */
export function withAgendaText(old: AgendaValues, lines: string, { settings }: SpaceFacts): AgendaValues {
  const { entries } = readAgenda(lines, old.taken);
  const unmatched = new Set([...old.items, ...old.removed]);
  let lastKey = Math.max(-1, ...[...unmatched].map(({ key }) => key));
  const take = (item: AgendaItem | undefined) => (item && unmatched.delete(item) ? item : undefined);
  // Lines before and after the edit keep their items first, because titles can repeat.
  const shift = old.items.length - entries.length;
  const at = (i: number, title: string) => (old.items[i]?.line.title === title ? take(old.items[i]) : undefined);
  const firstEditedIndex = entries.findIndex(({ title }, i) => old.items[i]?.line.title !== title);
  const unmoved = entries.map(({ title }, i) =>
    at(firstEditedIndex < 0 || i < firstEditedIndex ? i : i + shift, title),
  );
  const moved = entries.map(
    ({ title }, i) => unmoved[i] ?? take([...unmatched].find(({ line }) => line.title === title)),
  );
  const isOneEdit = shift === 0 && moved.filter((item) => !item).length === 1;
  const items = entries.map(({ title, number }, i): AgendaItem => {
    const item =
      moved[i] ??
      (isOneEdit ? take(old.items[i]) : undefined) ??
      take(old.items.find((one) => unmatched.has(one) && isReworded(one.title, title)));
    const line = { title, number };
    if (item && hasSettings(item)) {
      return {
        ...item,
        line,
        ...(title !== item.line.title && { title }),
        ...(number !== item.line.number && { number }),
      };
    }
    const kind = guessedKind(entries, i);
    const guessed = kind ? withItemKind(newItem(title), kind, settings) : newItem(title);
    return { ...guessed, key: item?.key ?? ++lastKey, number, line };
  });
  return { ...old, lines, items, removed: [...unmatched].filter(hasSettings).slice(0, MAX_ITEMS) };
}

/** Whether two titles share more than half of their words. */
function isReworded(one: string, other: string): boolean {
  const [words, others] = [one.split(" "), other.split(" ")];
  return words.filter((word) => others.includes(word)).length * 2 > Math.max(words.length, others.length);
}

const hasSettings = ({ isEdited, stored }: ItemValues) => isEdited || stored !== null;

/** An item with sub-items is a heading. Below "Elections" or "Reports", they are elections or reports. */
function guessedKind(entries: readonly AgendaEntry[], at: number): ItemKind | null {
  const { title, parent } = entries[at] as AgendaEntry;
  const kind =
    entries[at + 1]?.parent === at ? "heading" : (guessKind(title) ?? guessKind(entries[parent ?? -1]?.title ?? ""));
  // A yes/no motion gets no guessed kind, so that it keeps the space's default majority.
  return kind === "basic" ? null : kind;
}
