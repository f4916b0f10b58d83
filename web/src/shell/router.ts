// The client-side router: matches paths, loads a page's code and messages, and handles links and history.

import type { ComponentType } from "preact";
import { language } from "../i18n/language";
import { loadMessages } from "../i18n/messages";
import { tabStorage } from "../storage";
import { Store } from "../store";
import { track } from "../telemetry";

export interface PageProps {
  /** `{ id: … }` of `/p/:id`. */
  params: Readonly<Record<string, string>>;
  query: URLSearchParams;
}

export interface Route {
  /** `/s/:slug/members` */
  path: string;
  /** One dynamic import, so that each page is a file of its own. */
  load(): Promise<{ default: ComponentType<PageProps> }>;
  /** The areas of messages that the page needs besides `common`. */
  messages: readonly string[];
  /** Loads the page's first data in parallel with its code. Rendering waits briefly for it. */
  prefetch?(params: PageProps["params"]): Promise<unknown>;
}

interface CurrentPage extends PageProps {
  Page: ComponentType<PageProps>;
  /** A counter that increases with each navigation. */
  visit: number;
  scroll: number;
}

/** The page that is shown; null before the first one. */
export const currentPage = new Store<CurrentPage | null>(null);
/** Whether the next page is being loaded. The last one stays until then. */
export const isNavigating = new Store(false);

/** Pages that a user need not return to after registering. */
const NO_RETURN_PAGES = ["/", "/forgot-password", "/signing-in"];

/** How long a page waits for its prefetch. A placeholder that is shown more briefly would only flicker. */
const PREFETCH_WAIT_MS = 200;

let routes: readonly Route[] = [];
let visits = 0;
/** The path and query of the current page. */
let currentUrl = "";

/** Shows the page of the current URL, and handles links and history from now on. */
export function startRouter(all: readonly Route[]): Promise<void> {
  routes = all;
  history.scrollRestoration = "manual";
  addEventListener("popstate", ({ state }: PopStateEvent) => {
    // Links to a fragment fire this too. They must not render the page anew, which would lose input.
    if (location.pathname + location.search !== currentUrl) {
      void show(state?.scroll ?? 0);
    }
  });
  document.addEventListener("click", onLinkClick);
  // Preload on hover, since a click usually follows.
  document.addEventListener("pointerover", preloadRoute, { passive: true });
  return show(history.state?.scroll ?? 0);
}

/** Goes to another page of the app. */
export function navigate(href: string, { replace = false } = {}): Promise<void> {
  history.replaceState({ scroll: scrollY }, "");
  history[replace ? "replaceState" : "pushState"]({ scroll: 0 }, "", href);
  return show(0);
}

/** The URL of the sign-up page, which then returns to the current page. */
export function registerHref(): string {
  const { pathname, search, hash } = location;
  if (pathname === "/register") {
    return pathname + search;
  }
  return NO_RETURN_PAGES.includes(pathname)
    ? "/register"
    : `/register?next=${encodeURIComponent(pathname + search + hash)}`;
}

/** The route of a path and the values in it; null if there is none. */
export function matchRoute(path: string, all: readonly Route[] = routes) {
  const segments = path.replace(/(.)\/$/, "$1").split("/");
  for (const route of all) {
    const wanted = route.path.split("/");
    const isSame = (part: string, i: number) => part === segments[i] || (part.startsWith(":") && segments[i] !== "");
    if (wanted.length === segments.length && wanted.every(isSame)) {
      const values = wanted.flatMap((part, i) => (part.startsWith(":") ? [[part.slice(1), decode(segments[i])]] : []));
      return { route, params: Object.fromEntries(values) as Record<string, string> };
    }
  }
  return null;
}

async function show(scroll: number): Promise<void> {
  const visit = ++visits;
  const { pathname, search } = location;
  currentUrl = pathname + search;
  const found = matchRoute(pathname) ?? matchRoute("/not-found");
  if (found === null) {
    throw new Error("There is no route /not-found");
  }
  isNavigating.set(true);
  const prefetching = found.route.prefetch?.(found.params);
  try {
    const [{ default: Page }] = await Promise.all([found.route.load(), loadMessages(found.route.messages, language())]);
    await Promise.race([prefetching, pause(PREFETCH_WAIT_MS)]);
    // Yield between running the code and rendering, so that the browser can handle input.
    await pause(0);
    if (visit === visits) {
      track({ type: "page", page: found.route.path, at: performance.now() });
      currentPage.set({ Page, params: found.params, query: new URLSearchParams(search), visit, scroll });
    }
  } catch (cause) {
    reloadOnce(cause);
  } finally {
    if (visit === visits) {
      isNavigating.set(false);
    }
  }
}

function pause(millis: number): Promise<void> {
  return new Promise((done) => setTimeout(done, millis));
}

const RELOADED = "reloaded";

/** After a deployment, old chunks can be gone. Reload, but only once for each URL, which needs storage. */
function reloadOnce(cause: unknown): void {
  if (
    tabStorage.getItem(RELOADED) === location.href ||
    !navigator.onLine ||
    !tabStorage.setItem(RELOADED, location.href)
  ) {
    throw cause;
  }
  location.reload();
}

/** The in-app URL that a click leads to; null if the browser should handle the click. */
function internalUrl(event: MouseEvent): URL | null {
  const link = event.target instanceof Element ? event.target.closest("a") : null;
  const isPlain = event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.altKey;
  if (!link?.href || !isPlain || link.target || link.hasAttribute("download") || event.defaultPrevented) {
    return null;
  }
  const url = new URL(link.href);
  const isHere = url.pathname === location.pathname && url.search === location.search && url.hash !== "";
  return url.origin === location.origin && !isHere && matchRoute(url.pathname) ? url : null;
}

function onLinkClick(event: MouseEvent): void {
  const url = internalUrl(event);
  if (url !== null) {
    event.preventDefault();
    void navigate(url.href);
  }
}

function preloadRoute(event: PointerEvent): void {
  const url = internalUrl(event);
  const found = url && matchRoute(url.pathname);
  if (found) {
    void Promise.all([found.route.load(), loadMessages(found.route.messages, language())]).catch(() => {});
  }
}

function decode(part = ""): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
