// Remembers the page on which a sign-in mail was requested, so that its link returns there in a new tab.
import { deviceStorage } from "../../storage";

const KEY = "after-sign-in";
/** Matches the lifetime of a sign-in link. */
const LIFETIME_MS = 15 * 60_000;
/** Pages that are of no use to people who are signed in. */
const GUEST_PAGES = ["/link", "/register", "/forgot-password", "/signing-in"];

export function saveReturnPath(): void {
  const { pathname, search, hash } = location;
  const page = GUEST_PAGES.includes(pathname) ? "/" : pathname + search + hash;
  deviceStorage.setItem(KEY, JSON.stringify({ page, until: Date.now() + LIFETIME_MS }));
}

/** The saved page, or the start page if the mail was requested in another browser. */
export function takeReturnPath(): string {
  const { page = "/", until = 0 } = JSON.parse(deviceStorage.getItem(KEY) ?? "{}");
  deviceStorage.removeItem(KEY);
  return until > Date.now() ? page : "/";
}
