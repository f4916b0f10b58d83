// Validates a handle, and derives one from a display name.
import { slugify } from "../../../i18n/slugify";

const MAX_LENGTH = 32;
const PATTERN = /^[a-z0-9_-]{3,32}$/;

/** Whether the typed handle is valid. Capitals are allowed, because the form converts them to lower case. */
export function isValidHandle(written: string): boolean {
  return PATTERN.test(written.trim().toLowerCase());
}

/** Turns "Ada Okafor" into "ada-okafor". Returns "" if the name yields no valid handle. */
export function handleFromName(name: string): string {
  const slug = slugify(name)
    .slice(0, MAX_LENGTH)
    .replace(/^-+|-+$/g, "");
  return isValidHandle(slug) ? slug : "";
}
