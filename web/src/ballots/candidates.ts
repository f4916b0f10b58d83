// Reads and writes candidate profiles, which are sections of the election's Markdown text, each under a heading with
// the name. So photos and statements are frozen, logged and protected like the rest of the text.
import { isElection, noneOption, optionNumbers, type Rules } from "../count/model";

export interface CandidateProfile {
  /** The key of a picture. */
  photo: string | null;
  statement: string;
}

const PHOTO = /^!\[\]\(\/images\/([^\s()]+)\)\s*/;

/** A heading of level 1 or 2, or a rule. proposal-service cuts the text of a second round by the same lines. */
const SECTION_END = /^ {0,3}(#{1,2}(\s|$)|(-{3,}|\*{3,}|_{3,})\s*$)/;

const headingOf = (name: string) => `## ${name.trim().replace(/[\\[\]*_`<>!&#]/g, "\\$&")}`;

/** The text that belongs to no candidate, and a profile for each of `names`. */
export function splitProfiles(body: string, names: readonly string[]): { intro: string; profiles: CandidateProfile[] } {
  const headings = names.map(headingOf);
  const intro: string[] = [];
  const sections = names.map((): string[] => []);
  let current = intro;
  for (const line of body.split("\n")) {
    const section = sections[headings.indexOf(line.trimEnd())];
    if (section) {
      current = section;
    } else {
      current = SECTION_END.test(line) ? intro : current;
      current.push(line);
    }
  }
  const profileOf = (text: string) => ({ photo: PHOTO.exec(text)?.[1] ?? null, statement: text.replace(PHOTO, "") });
  return { intro: intro.join("\n").trimEnd(), profiles: sections.map((lines) => profileOf(lines.join("\n").trim())) };
}

/** The inverse of `splitProfiles`. A candidate without a photo and a statement has no section. */
export function joinProfiles(
  intro: string,
  names: readonly string[],
  profiles: readonly (CandidateProfile | undefined)[],
): string {
  const sections = names.flatMap((name, i) => {
    const { photo = null, statement = "" } = profiles[i] ?? {};
    // Nothing in a statement may end its section.
    const contained = statement
      .replace(/^ {0,3}#{1,2}(?=\s|$)/gm, "###")
      .replace(/^ {0,3}(-{2,}|=+|\*{3,}|_{3,})[ \t]*$/gm, "")
      .trim();
    const parts = [photo && `![](/images/${photo})`, contained].filter(Boolean);
    return parts.length === 0 ? [] : [headingOf(name), ...parts];
  });
  return [intro, ...sections].join("\n\n");
}

/** Random sort keys by name, drawn once per visit so that all lists on a page have the same order. */
const sortKeys = new Map<string, number>();

/** The numbers of the options in the order in which this reader sees them. */
export function displayOrderOf(rules: Rules, names: readonly string[]): number[] {
  const lotOf = (option: number) => {
    if (option === noneOption(rules, names.length)) {
      return 1;
    }
    const name = names[option - 1] ?? "";
    sortKeys.set(name, sortKeys.get(name) ?? Math.random());
    return sortKeys.get(name) ?? 0;
  };
  const all = optionNumbers(names.length);
  return rules.method?.shuffled ? all.sort((one, other) => lotOf(one) - lotOf(other)) : all;
}

interface Wording {
  body: string;
  choices: readonly string[];
  system: string;
  rules: Rules | null;
}

/** The text of a proposal without its candidates. */
export function introOf({ body, choices, system, rules }: Wording): string {
  return isElection(rules?.system ?? system, rules ?? {}) ? splitProfiles(body, choices).intro : body;
}
