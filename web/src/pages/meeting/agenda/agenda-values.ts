// Keeps the settings of items with their lines while the text of the agenda is edited.

import { canonicalJson } from "../../../crypto/canonical-json";
import { parseAgenda } from "./agenda-lines";
import { type ItemValues, newItem } from "./item-values";

export const MAX_ITEMS = 50;

export interface AgendaValues {
  lines: string;
  items: readonly ItemValues[];
  /** Items with settings whose lines are gone. A line that is cut and pasted elsewhere gets them back. */
  removed: readonly ItemValues[];
}

/** A line keeps the item of the same title. A line that was edited keeps the item of its place. */
export function withLines(old: AgendaValues, lines: string): AgendaValues {
  const titles = parseAgenda(lines);
  const free = new Set([...old.items, ...old.removed]);
  const take = (item: ItemValues | undefined) => (item && free.delete(item) ? item : undefined);
  // Lines before and after the edit keep their items first, because titles can repeat.
  const shift = old.items.length - titles.length;
  const at = (i: number, title: string) => (old.items[i]?.title === title ? take(old.items[i]) : undefined);
  const edited = titles.findIndex((title, i) => old.items[i]?.title !== title);
  const unmoved = titles.map((title, i) => at(edited < 0 || i < edited ? i : i + shift, title));
  const isOneEdit = shift === 0 && unmoved.filter((item) => !item).length === 1;
  const items = titles.map((title, i) => {
    const item =
      unmoved[i] ?? take([...free].find((one) => one.title === title)) ?? (isOneEdit ? take(old.items[i]) : undefined);
    return { ...(item ?? newItem(title)), title };
  });
  const hasSettings = (item: ItemValues) => canonicalJson(item) !== canonicalJson(newItem(item.title));
  return { lines, items, removed: [...free].filter(hasSettings).slice(0, MAX_ITEMS) };
}
