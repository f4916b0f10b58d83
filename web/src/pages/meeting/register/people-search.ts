// Finds people by name or member number in the browser, so that a keystroke needs no request.

import { foldName } from "../../../i18n/names";

export interface SearchablePerson {
  id: string;
  name: string;
  /** Tells people of the same name apart. */
  handle?: string | null;
  number?: string | null;
}

function wordsOf(name: string): string[] {
  return foldName(name)
    .replaceAll("ß", "ss")
    .replace(/['’]/g, "")
    .split(/[^\p{L}\p{N}]+/u)
    .filter(Boolean);
}

/** Returns a search function that matches words in any order. Matches at the start of a word come first. */
export function createPeopleSearch<T extends SearchablePerson>(people: readonly T[]): (typed: string) => readonly T[] {
  // "Mueller" finds Müller, and the other way round.
  const spelledOut = (name: string) => name.normalize("NFD").replaceAll("\u0308", "e");
  const index = people.map((person) => ({
    person,
    words: ` ${wordsOf(`${person.name} ${spelledOut(person.name)} ${person.handle ?? ""} ${person.number ?? ""}`).join(" ")}`,
  }));
  return (typed) => {
    const spellings = [wordsOf(typed), wordsOf(spelledOut(typed))];
    const having = (prefix: string) =>
      index.filter(({ words }) => spellings.some((all) => all.every((word) => words.includes(prefix + word))));
    return [...new Set([...having(" "), ...having("")])].map(({ person }) => person);
  };
}

/** Adds the handle to names that several people have. */
export function withDistinctNames<T extends SearchablePerson>(people: readonly T[]): T[] {
  const counts = new Map<string, number>();
  for (const { name } of people) {
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return people.map((one) =>
    counts.get(one.name) !== 1 && one.handle ? { ...one, name: `${one.name} (@${one.handle})` } : one,
  );
}

/** The sort key of a name: "Anna von Berg" becomes "Berg, Anna von". A name with a comma is left as it is. */
export function lastNameFirst(name: string): string {
  const words = name
    .replace(/\s*\(.*\)$/, "")
    .trim()
    .split(/\s+/);
  return name.includes(",") || words.length < 2 ? name : `${words.at(-1)}, ${words.slice(0, -1).join(" ")}`;
}
