// Checks that an archive's `readme.html` shows the vote correctly. `ArchivePage` in `tally` writes that page.
import type { ResultDocument } from "../../../count/model";
import { sha256Hex } from "../../../crypto/sha256";
import type { ShownVote } from "../records";

/** The SHA-256 of the page with its slots emptied. */
const TEMPLATE_HASH = "7e20675a2e599d4b252c4793ac280215d37740bb7d22e828ce3f216cf3a264d1";
const SLOT = /(<!-{2}\[-->)(.*?)(<!-{2}\]-->)/gs;

const escaped = (text: string) =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

export async function isPageOf(page: string, { title, body, result }: ShownVote, decimals: number): Promise<boolean> {
  const expected = [
    `<i class="${result.outcome}${result.sealed ? " sealed" : ""}"></i>`,
    escaped(title),
    escaped(result.endsAt.replace(/T(\d\d:\d\d).*/, " $1")),
    result.cast.ballots,
    result.eligible.voters,
    result.scores.map((score) => rowOf(result, score, decimals)).join(""),
    escaped(body),
  ];
  const found = [...page.matchAll(SLOT)].map(([, , value]) => value);
  return (
    JSON.stringify(found) === JSON.stringify(expected) &&
    (await sha256Hex(page.replace(SLOT, "$1$3"))) === TEMPLATE_HASH
  );
}

/** Builds a meeting's page, which lists the archive file of each vote. */
export function pageOfMeeting(title: string, decided: readonly ShownVote[]): string {
  const name = escaped(title);
  const rows = decided
    .map((vote) => `<li><a href="${vote.id}.zip">${vote.id}.zip</a> <bdi>${escaped(vote.title)}</bdi>`)
    .sort();
  return `<!doctype html><meta charset="utf-8"><title>${name}</title><h1 dir="auto">${name}</h1><ul>${rows.join("")}</ul>\n`;
}

function rowOf(
  { winners, sealed, system }: ResultDocument,
  { choice, label, score }: ResultDocument["scores"][number],
  decimals: number,
): string {
  const amount = sealed || system === "schulze" || system === "copeland" ? "" : shifted(score, decimals);
  return `<tr><td>${winners.includes(choice) ? "✓" : ""}<td dir="auto">${escaped(label)}<td>${amount}`;
}

/** Moves the decimal point to the left. */
function shifted(number: string, places: number): string {
  const [whole = "", fraction = ""] = number.split(".");
  const digits = whole.padStart(places + 1, "0");
  const point = digits.length - places;
  return `${digits.slice(0, point)}.${digits.slice(point)}${fraction}`.replace(/0*$/, "").replace(/\.$/, "");
}
