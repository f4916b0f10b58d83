// This file cannot import others: modules run too late.

// Runs before the first paint: the page must not flash white at night, or turn its direction.
const root = document.documentElement;
const theme = localStorage.getItem("theme") ?? "auto";
const isDark = theme === "dark" || (theme === "auto" && matchMedia("(prefers-color-scheme: dark)").matches);
root.dataset["theme"] = isDark ? "dark" : "light";
if ((localStorage.getItem("language") ?? navigator.language).startsWith("ar")) {
  root.dir = "rtl";
}

// The browser would learn from the app which files this page needs, and from those which others. This asks for all at once.
interface PageFiles {
  /** Names of all languages: "space.en-X5A3B7C9". */
  words: string[];
  files: string[];
  pages: Record<string, { words: string[]; files: number[] }>;
}
const { words, files, pages } = JSON.parse(document.getElementById("pages")?.textContent ?? "") as PageFiles;
const wishes = [localStorage.getItem("language") ?? "", ...navigator.languages, "en"].map((wish) => wish.slice(0, 2));
const language = wishes.find((wish) => words.some((name) => name.startsWith(`common.${wish}-`)));
const path = Object.keys(pages).find((one) =>
  new RegExp(`^${one.replace(/:\w+/g, "[^/]+")}/?$`).test(location.pathname),
);

// The same for what links lead guests to; `api/client.ts` takes the response. Members need a token, and have the files already.
const first = { "/p/:id": "/api/v1/proposals/", "/s/:slug": "/api/v1/spaces/" }[path ?? ""];
if (first !== undefined && localStorage.getItem("account") === null) {
  const address = first + location.pathname.split("/")[2];
  globalThis.ahead = { address, response: fetch(address, { headers: { Accept: "application/json" } }) };
  // The app reports it.
  globalThis.ahead.response.catch(() => {});
}

const page = pages[path ?? "/not-found"] ?? { words: [], files: [] };
const needed = [
  ...page.files.map((number) => files[number]),
  ...["common", ...page.words].map((area) => words.find((name) => name.startsWith(`${area}.${language}-`))),
];
for (const name of needed) {
  const link = document.createElement("link");
  link.rel = "modulepreload";
  link.href = `/assets/${name}.js`;
  document.head.append(link);
}

// What is measured begins here, so that it works even if the app does not start.
if (!navigator.globalPrivacyControl && navigator.doNotTrack !== "1") {
  globalThis.notes = [];
  const noteError = (event: Event) => globalThis.notes?.push({ type: "error", event });
  // Files that do not load tell only those who listen on the way down.
  addEventListener("error", noteError, true);
  addEventListener("unhandledrejection", noteError);
  const noteHidden = () => document.hidden && globalThis.notes?.push({ type: "hidden", at: performance.now() });
  noteHidden();
  document.addEventListener("visibilitychange", noteHidden);
  addEventListener("load", () => setTimeout(() => import("./measure/measure").catch(() => {}), 1000));
}
