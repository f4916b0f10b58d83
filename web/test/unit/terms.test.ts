// Holds the messages of pages and the phrases of mails to docs/terms.md.
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { shownState } from "../../src/components/text/badge";
import { LANGUAGES } from "../../src/i18n/language";
import type { Message } from "../../src/i18n/messages";

const root = new URL("../../../", import.meta.url);
const read = (file: string) => readFileSync(new URL(file, root), "utf8");
const TERMS = read("docs/terms.md");
/** The synonyms that are not allowed, by language. "…" stands for any letters. */
const REPLACED_WORDS: Record<string, string[]> = JSON.parse(read("web/test/unit/manual/replaced-words.json"));
const OF_TOKENS = /token|wallet|holder|delegates/i;
const DELEGATING = /d[eé]l[eéè]g|تفويض/giu;

function messagesOf(language: string): [string, Message][] {
  return readdirSync(new URL("web/src/i18n/", root))
    .filter((file) => file.endsWith(`.${language}.json`))
    .flatMap((file) =>
      Object.entries(JSON.parse(read(`web/src/i18n/${file}`))).map(([key, text]) => [`${file} ${key}`, text]),
    );
}

function phrasesOf(language: string): [string, string][] {
  const lines = read(`notification-service/src/main/resources/phrases/${language}.properties`).replaceAll(
    /\\\n\s*/g,
    "",
  );
  return [...lines.matchAll(/^([^#\s=]+)\s*=(.*)$/gm)].map(([, key, text]) => [`mail ${key}`, text]);
}

it.each(Object.keys(LANGUAGES))("%s has no word that a term replaces", (language) => {
  const words = REPLACED_WORDS[language];
  const replaced = new RegExp(`(?<!\\p{L})(${words.join("|").replaceAll("…", "\\p{L}*")})(?!\\p{L})`, "iu");
  const wording = (text: Message) => JSON.stringify(text).replaceAll(/\{\w+\}/g, "");

  expect(phrasesOf(language)).not.toEqual([]);
  expect(
    [...messagesOf(language), ...phrasesOf(language)]
      .filter(([key, text]) =>
        replaced.test(OF_TOKENS.test(key) ? wording(text).replace(DELEGATING, "") : wording(text)),
      )
      .map(([key]) => key),
  ).toEqual([]);
});

it("has plural forms wherever a number stands before a noun", () => {
  const counted = /\{count\} (?!of )\p{L}|\w\(s\)/u;

  expect(messagesOf("en").filter(([, text]) => typeof text === "string" && counted.test(text))).toEqual([]);
});

it.each(Object.keys(LANGUAGES))("%s has plural forms wherever English counts", (language) => {
  const own = new Map(messagesOf(language));
  const plurals = messagesOf("en")
    .filter(([, text]) => typeof text === "object")
    .map(([key]) => key.replace(".en.", `.${language}.`));
  const hasOneForm = (text: Message) => typeof text === "string" && /\{count\}\s\p{L}/u.test(text);

  expect(plurals.filter((key) => hasOneForm(own.get(key)))).toEqual([]);
});

it("names the six states as the table does", () => {
  const names = ["en", "de", "fr", "es", "ar"].map((language) =>
    JSON.parse(read(`web/src/i18n/common.${language}.json`)),
  );
  const keys = Object.keys(names[0]).filter((key) => key.startsWith("state."));

  expect(keys).toHaveLength(6);
  for (const key of keys) {
    expect(TERMS).toContain(`| ${names.map((one) => one[key]).join(" | ")} |`);
  }
});

it.each([
  ["COMPLETED", "basic", "accepted"],
  ["EXPIRED", "basic", "accepted"],
  ["VETOED", "optimistic", "rejected"],
  ["NO_QUORUM", "basic", "closed"],
  ["COMPLETED", "approval", "closed"],
  ["DEFEATED", "stv", "closed"],
  ["SUCCEEDED", undefined, "closed"],
  ["SIGNING", "approval", "upcoming"],
] as const)("shows %s of %s as %s", (state, system, shown) => {
  expect(shownState(state, system)).toBe(shown);
});
