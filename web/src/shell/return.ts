const KEY = "after-sign-in";
/** As long as a link to sign in works. */
const KEPT = 15 * 60_000;
/** Pages that are of no use to people who are signed in. */
const PASSING = ["/link", "/register", "/forgot-password", "/signing-in"];

/** Notes this page, so that the link in the mail leads back to it, although it opens another tab. */
export function rememberReturn(): void {
  const { pathname, search, hash } = location;
  const page = PASSING.includes(pathname) ? "/" : pathname + search + hash;
  localStorage.setItem(KEY, JSON.stringify({ page, until: Date.now() + KEPT }));
}

/** The page where the person asked for the mail; the start page if that was not in this browser. */
export function takeReturn(): string {
  const { page = "/", until = 0 } = JSON.parse(localStorage.getItem(KEY) ?? "{}");
  localStorage.removeItem(KEY);
  return until > Date.now() ? page : "/";
}
