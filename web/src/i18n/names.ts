// Normalizes names for searching, and for slugs and handles. Shortens the addresses that name wallets.

/** A name without case and accents, to compare it as the platform does. */
export function foldName(name: string): string {
  return name.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
}

/** Letters that are more than a base with an accent. */
const TRANSLITERATIONS: Record<string, string> = { ß: "ss", æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", þ: "th", ı: "i" };

/** A name in the letters that addresses and handles have: "Café Übersee" becomes "cafe-ubersee". */
export function slugify(name: string): string {
  return foldName(name.toLowerCase().replace(/[ßæœøłđþı]/g, (letter) => TRANSLITERATIONS[letter] ?? "")).replace(
    /[^a-z0-9]+/g,
    "-",
  );
}

export const isAddress = (text: unknown): text is string => typeof text === "string" && /^0x[\da-fA-F]{40}$/.test(text);

/** "0xf39f…2266", as wallets show it. Any other name stays as it is. */
export function shortAddress(name: string): string {
  return isAddress(name) ? `${name.slice(0, 6)}…${name.slice(-4)}` : name;
}
