// Explains which rule of a space keeps the user from publishing a proposal.

import type { Schemas } from "../../../api/types";
import { describeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { formatWeight, type WeightScale } from "../../../i18n/weights";
import { formatRolesFrom } from "../../../rules/role-names";
import { isAtLeast } from "../../../rules/roles";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

/** Proposals in these states count towards `openPerAuthor`. */
const UNDECIDED: readonly Schemas["ProposalState"][] = ["SIGNING", "PENDING", "ACTIVE", "TALLYING", "HELD"];
const DAY_MS = 86_400_000;

/** Checks the rules before sending. Returns a message, or null if nothing blocks. */
export function publishBlocker(
  { space, role, weight }: Schemas["OwnSpace"],
  { proposing }: Schemas["SpaceSettings"],
  mine: readonly Schemas["ProposalSummary"][],
  now = new Date(),
): string | null {
  const { openPerAuthor, perAuthorPerDay, threshold } = proposing;
  if (space.closed) {
    return text("not.closed", { reason: space.closedReason ?? "" });
  }
  if (!isAtLeast(role, proposing.role)) {
    return text("not.role", { roles: formatRolesFrom(proposing.role) });
  }
  // Skip this for token spaces, because only the server knows the user's balance.
  if (!space.token && BigInt(weight) < BigInt(threshold)) {
    return text("not.weight", { least: formatWeight(threshold, space), weight: formatWeight(weight, space) });
  }
  if (openPerAuthor != null && mine.filter(({ state }) => UNDECIDED.includes(state)).length >= openPerAuthor) {
    return text("not.open", { count: openPerAuthor });
  }
  const today = mine.filter(({ publishedAt }) => publishedAt && now.getTime() - Date.parse(publishedAt) < DAY_MS);
  return perAuthorPerDay != null && today.length >= perAuthorPerDay
    ? text("not.today", { count: perAuthorPerDay })
    : null;
}

/** A more exact message for a refusal, from the numbers in the response; null for other errors. */
export function describePublishError(
  problem: { code?: string; extensions?: Readonly<Record<string, unknown>> },
  scale: WeightScale,
): string | null {
  const extensions = problem.extensions ?? {};
  switch (problem.code) {
    case "proposal-threshold":
      return text("not.weight", {
        least: formatWeight(`${extensions["threshold"]}`, scale),
        weight: formatWeight(`${extensions["weight"]}`, scale),
      });
    case "too-many-proposals":
      return text(extensions["cap"] === "perAuthorPerDay" ? "not.today" : "not.open", {
        count: Number(extensions["most"]),
      });
    case "space-closed":
      return text("not.closed", { reason: `${extensions["reason"] ?? ""}` });
    case "space-limit-reached":
      return text("not.space-limit", { count: Number(extensions["most"]) });
    case "token-not-ready":
    case "token-rules-unfit":
      // The cause appears only in the server's English detail text.
      return `${extensions["detail"]}`.includes("still being found")
        ? text("not.holders")
        : `${describeError(problem as Error)} ${extensions["detail"]}`;
    case "too-heavy-for-secret":
      // The general message advises fewer digits, which a token space cannot choose.
      return `${extensions["detail"]}`.includes("token") ? `${extensions["detail"]}` : null;
    case "forbidden":
      return text("not.any-more");
    default:
      return null;
  }
}

/** Whether too few of a space's trustees are still members. Its secret votes are then canceled at their start. */
export const hasTooFewTrustees = ({ ready }: Schemas["Trustees"]): boolean =>
  ready !== null && ready.trustees.filter(({ hasLeft }) => !hasLeft).length < ready.threshold;
