// Candidates are presented in the text of their election, each under a heading with their name. So photos and
// statements are frozen, logged and protected like the rest of the text.
import { isElection, optionNumbers, type Rules } from "../count/model";

export interface Profile {
  /** The key of a picture. */
  photo: string | null;
  statement: string;
}

const PHOTO = /^!\[\]\(\/images\/([^\s()]+)\)\s*/;

const headingOf = (name: string) => `## ${name.trim().replace(/[\\[\]*_`<>!&#]/g, "\\$&")}`;

/** The text before the first candidate, and a profile for each of `names`. */
export function splitProfiles(body: string, names: readonly string[]): { intro: string; profiles: Profile[] } {
  const headings = names.map(headingOf);
  const intro: string[] = [];
  const sections = names.map((): string[] => []);
  let current = intro;
  for (const line of body.split("\n")) {
    const section = sections[headings.indexOf(line.trimEnd())];
    if (section) {
      current = section;
    } else {
      current.push(line);
    }
  }
  const profileOf = (text: string) => ({ photo: PHOTO.exec(text)?.[1] ?? null, statement: text.replace(PHOTO, "") });
  return { intro: intro.join("\n").trimEnd(), profiles: sections.map((lines) => profileOf(lines.join("\n").trim())) };
}

/** The reverse. A candidate without a photo and a statement has no section. */
export function joinProfiles(
  intro: string,
  names: readonly string[],
  profiles: readonly (Profile | undefined)[],
): string {
  const sections = names.flatMap((name, i) => {
    const { photo = null, statement = "" } = profiles[i] ?? {};
    const parts = [photo && `![](/images/${photo})`, statement.trim()].filter(Boolean);
    return parts.length === 0 ? [] : [headingOf(name), ...parts];
  });
  return [intro, ...sections].join("\n\n");
}

/** Drawn once for each visit, so that the text and the ballot have the same order. */
const lots = new Map<string, number>();

/** The numbers of the options in the order in which this reader sees them. */
export function orderOf({ method }: Rules, names: readonly string[]): number[] {
  const lotOf = (option: number) => {
    const name = names[option - 1] ?? "";
    lots.set(name, lots.get(name) ?? Math.random());
    return lots.get(name) ?? 0;
  };
  const all = optionNumbers(names.length);
  return method?.shuffled ? all.sort((one, other) => lotOf(one) - lotOf(other)) : all;
}

/** The text of a proposal, with its candidates in this reader's order. */
export function bodyToShow({
  body,
  system,
  rules,
  choices,
}: {
  body: string;
  system: string;
  rules: Rules | null;
  choices: readonly string[];
}): string {
  if (!rules?.method?.shuffled || !isElection(system, rules)) {
    return body;
  }
  const { intro, profiles } = splitProfiles(body, choices);
  const order = orderOf(rules, choices);
  return joinProfiles(
    intro,
    order.map((one) => choices[one - 1] ?? ""),
    order.map((one) => profiles[one - 1]),
  );
}
