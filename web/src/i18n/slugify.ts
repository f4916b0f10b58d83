// Turns names into slugs and handles.
import { foldName } from "./names";

/** Letters that are more than a base with an accent. */
const TRANSLITERATIONS: Record<string, string> = { ß: "ss", æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", þ: "th", ı: "i" };

/** Converts a name to the letters allowed in slugs and handles: "Café Übersee" becomes "cafe-ubersee". */
export function slugify(name: string): string {
  return foldName(name.toLowerCase().replace(/[ßæœøłđþı]/g, (letter) => TRANSLITERATIONS[letter] ?? "")).replace(
    /[^a-z0-9]+/g,
    "-",
  );
}
