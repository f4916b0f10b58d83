// Turns typed text into the slug of a space.
import { slugify } from "../../../i18n/slugify";

const MAX_LENGTH = 48;

/** The slug while it is being typed. A trailing hyphen stays, because more may follow. */
export function partialSlug(typed: string): string {
  return slugify(typed).replace(/^-/, "").slice(0, MAX_LENGTH);
}

export function toSlug(typed: string): string {
  return partialSlug(typed).replace(/-$/, "");
}
