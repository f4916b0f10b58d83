// Loads translated messages by area and language, and fills in their placeholders and plural forms.
import type { ComponentChildren } from "preact";
import { brand } from "../brand";
import { intlFormatter } from "./intl-cache";
import { type Language, language } from "./language";
import { formatNumber } from "./numbers";

/** A text, or one for each plural form that the language has. */
export type Message = string | { [form in Intl.LDMLPluralRule]?: string };
type Catalog = Record<string, Message>;

/**
 * The values for placeholders such as `{name}`. `count` also selects the plural form. `{platform}` is always the name
 * of the platform.
 */
export type MessageValues = Record<string, string | number | bigint>;

export interface Translator<Key extends string> {
  (key: Key, values?: MessageValues): string;
  /** Takes elements as values: `text.with("by", { name: <Person … /> })`. */
  with(key: Key, values: Record<string, ComponentChildren>, count?: number): ComponentChildren[];
  /** Looks up a key that is only known at run time, such as an API code; null if there is no such message. */
  find(key: string, values?: MessageValues): string | null;
}

const loaded = new Map<string, Catalog>();

/** Finds the file in the list that index.html embeds, so that the app need not load that list again. */
async function importCatalog(area: string, into: Language): Promise<{ default: Catalog }> {
  const name = globalThis.messageFiles?.find((one) => one.startsWith(`${area}.${into}-`));
  const address = name && `/assets/${name}.js`;
  return address ? import(/* @vite-ignore */ address) : (await import("./catalogs")).catalogOf(area, into);
}

export async function loadMessages(areas: readonly string[], into: Language): Promise<void> {
  await Promise.all(
    areas
      .filter((area) => !loaded.has(`${area}.${into}`))
      .map(async (area) => {
        const file: { default: Catalog } = await importCatalog(area, into);
        loaded.set(`${area}.${into}`, file.default);
      }),
  );
}

/** The areas that were loaded so far, to load them in another language. */
export function loadedAreas(): string[] {
  return [...new Set([...loaded.keys()].map((name) => name.slice(0, name.lastIndexOf("."))))];
}

/**
 * The translator of an area: `const text = messages<typeof import("../i18n/home.en.json")>("home")`. The route lists
 * the area, so it is loaded before the page renders.
 */
export function messages<W extends object>(area: string): Translator<Extract<keyof W, string>> {
  const find = (key: string, count?: unknown) => {
    const entry = loaded.get(`${area}.${language()}`)?.[key];
    return typeof entry === "object" ? pluralForm(entry, count) : entry;
  };
  const text = (key: string, values: MessageValues = {}) => interpolate(find(key, values["count"]) ?? key, values);
  text.with = (key: string, values: Record<string, ComponentChildren>, count?: number) =>
    (find(key, count) ?? key).split(/\{(\w+)\}/).map((part, i) => (i % 2 === 0 ? part : values[part]));
  text.find = (key: string, values: MessageValues = {}) => {
    const found = find(key, values["count"]);
    return found === undefined ? null : interpolate(found, values);
  };
  return text;
}

function pluralForm(forms: Exclude<Message, string>, count: unknown): string | undefined {
  // Plural rules only need the magnitude of very large numbers.
  const form = intlFormatter("PluralRules").select(Number(count ?? 0));
  return forms[form] ?? forms.other;
}

function interpolate(text: string, values: MessageValues): string {
  return text.replace(/\{(\w+)\}/g, (placeholder, name) => {
    const value = name === "platform" ? brand.name : values[name];
    return value === undefined ? placeholder : typeof value === "string" ? isolate(value) : formatNumber(value);
  });
}

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/;

/** Adds bidi isolation around a value whose direction differs from the page's. */
function isolate(value: string): string {
  return RIGHT_TO_LEFT.test(value) !== (language() === "ar") ? `\u2068${value}\u2069` : value;
}
