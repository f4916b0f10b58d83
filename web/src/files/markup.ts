import type { Schemas } from "../api/types";
import { keyIn } from "../parts/file/file-key";

type Upload = Pick<Schemas["Upload"], "kind" | "key" | "name" | "bytes">;

/** How a text refers to a file. Pictures have an alternative text, which is empty for decoration. */
export function referenceTo({ kind, key, name, bytes }: Upload, alt: string): string {
  return kind === "PICTURE" ? `![${plain(alt)}](/images/${key})` : `[${plain(name)}](/files/${key} "${bytes} bytes")`;
}

/** A file in a text, with its description or its name. */
export interface Reference {
  key: string;
  name: string;
}

/** Escaped characters are matched first, so that no search begins at an escaped bracket. */
const REFERENCE = /\\.|\[((?:\\.|[^\\[\]])*)\]\(([^\s()]+)/g;

/** The files that a text refers to as `referenceTo` does, each once. */
export function referencesIn(text: string): Reference[] {
  const found = new Map<string, Reference>();
  for (const [, name = "", address = ""] of text.matchAll(REFERENCE)) {
    const key = keyIn(address);
    if (key !== null && !found.has(key)) {
      found.set(key, { key, name: name.replace(/\\(.)/g, "$1") });
    }
  }
  return [...found.values()];
}

/** Brackets would end it too early, and marks of Markdown belong to the name. */
function plain(text: string): string {
  return text
    .trim()
    .replace(/\s+/g, " ")
    .replace(/[\\[\]*_`<>!&]/g, "\\$&");
}

/** Puts `reference` into a text, in a paragraph of its own. The form around hears of it as if it was typed. */
export function insert(area: HTMLTextAreaElement, reference: string): void {
  const { value, selectionEnd: place } = area;
  const [before, after] = [value.slice(0, place), value.slice(place)];
  const start = before === "" || before.endsWith("\n\n") ? "" : before.endsWith("\n") ? "\n" : "\n\n";
  area.setRangeText(start + reference + (after.startsWith("\n\n") ? "" : "\n\n"), place, place, "end");
  area.dispatchEvent(new Event("input", { bubbles: true }));
}
