// A classic script that runs before the first paint and before the app, so it cannot import modules. It sets theme and
// text direction, preloads the page's files and first request, and starts collecting telemetry.

/** Guarded like `storage.ts`, which this script cannot import. */
function stored(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

const root = document.documentElement;
const theme = stored("theme") ?? "auto";
const isDark = theme === "dark" || (theme === "auto" && matchMedia("(prefers-color-scheme: dark)").matches);
root.dataset["theme"] = isDark ? "dark" : "light";
if ((stored("language") ?? navigator.language).startsWith("ar")) {
  root.dir = "rtl";
}

// Preload all chunks of the page at once, instead of discovering them one import after the other.
interface PageFiles {
  /** The chunks of messages in all languages: "space.en-X5A3B7C9". */
  messages: string[];
  files: string[];
  pages: Record<string, { messages: string[]; files: number[] }>;
}
const { messages, files, pages } = JSON.parse(document.getElementById("pages")?.textContent ?? "") as PageFiles;
globalThis.messageFiles = messages;
const preferred = [stored("language") ?? "", ...navigator.languages, "en"].map((tag) => tag.slice(0, 2));
const language = preferred.find((tag) => messages.some((name) => name.startsWith(`common.${tag}-`)));
const path = Object.keys(pages).find((one) =>
  new RegExp(`^${one.replace(/:\w+/g, "[^/]+")}/?$`).test(location.pathname),
);

// Prefetch the showcase, proposal or space for guests; `api/client.ts` uses the response. Members need a token first.
const key = location.pathname.split("/")[2];
const apiPath = { "/": "showcase", "/p/:id": `proposals/${key}`, "/s/:slug": `spaces/${key}/overview` }[path ?? ""];
if (apiPath !== undefined && stored("account") === null) {
  const address = `/api/v1/${apiPath}`;
  globalThis.earlyFetch = { address, response: fetch(address, { headers: { Accept: "application/json" } }) };
  // The app reports the error when it uses the response.
  globalThis.earlyFetch.response.catch(() => {});
}

const page = pages[path ?? "/not-found"] ?? { messages: [], files: [] };
const needed = [
  ...page.files.map((number) => files[number]),
  ...["common", ...page.messages].map((area) => messages.find((name) => name.startsWith(`${area}.${language}-`))),
];
for (const name of needed) {
  const link = document.createElement("link");
  link.rel = "modulepreload";
  link.href = `/assets/${name}.js`;
  document.head.append(link);
}

// Telemetry starts here, so that it works even if the app does not start.
if (!navigator.globalPrivacyControl && navigator.doNotTrack !== "1") {
  globalThis.telemetry = [];
  const recordError = (event: Event) => globalThis.telemetry?.push({ type: "error", event });
  // Load errors do not bubble, so listen in the capture phase.
  addEventListener("error", recordError, true);
  addEventListener("unhandledrejection", recordError);
  const recordHidden = () => document.hidden && globalThis.telemetry?.push({ type: "hidden", at: performance.now() });
  recordHidden();
  document.addEventListener("visibilitychange", recordHidden);
  addEventListener("load", () => setTimeout(() => import("./measure/reporter").catch(() => {}), 1000));
}
