// The current language and region, and the user's stored choice.
import { deviceStorage } from "../storage";

/** The languages of the app, by their own names. */
export const LANGUAGES = { en: "English", de: "Deutsch", es: "Español", fr: "Français", ar: "العربية" } as const;

export type Language = keyof typeof LANGUAGES;

const STORAGE_KEY = "language";

let current: Language = "en";
let region: string | undefined;

/** The language of the page. */
export function language(): Language {
  return current;
}

/** The language of the page with the user's region, such as `en-GB`. It decides how dates and numbers are written. */
export function formatLocale(): string {
  return region ? `${current}-${region}` : current;
}

/** Takes the region from the account's locale, or else from the first of the browser's that has one. */
export function setRegion(accountLocale?: string | null): void {
  region = [accountLocale, ...navigator.languages]
    .map((tag) => /^[a-z]+(?:-[a-z]{4})?-([a-z]{2}|\d{3})(?:-|$)/i.exec(tag ?? "")?.[1])
    .find(Boolean);
}

/** The language that the user chose on this device, else the browser's first supported one, else English. */
export function preferredLanguage(): Language {
  const preferred = [deviceStorage.getItem(STORAGE_KEY), ...navigator.languages];
  return preferred.map((tag) => tag?.slice(0, 2)).find(isLanguage) ?? "en";
}

export function hasChosenLanguage(): boolean {
  return deviceStorage.getItem(STORAGE_KEY) !== null;
}

/** Remembers a choice for the next visit. */
export function rememberLanguage(chosen: Language): void {
  deviceStorage.setItem(STORAGE_KEY, chosen);
}

/** Sets the language for later rendering, and the document's text direction. */
export function setLanguage(next: Language): void {
  current = next;
  document.documentElement.lang = next;
  document.documentElement.dir = next === "ar" ? "rtl" : "ltr";
}

export function isLanguage(text: string | null | undefined): text is Language {
  return text != null && text in LANGUAGES;
}
