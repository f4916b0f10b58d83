// Converts the displayed proposal and the voter's choice to the canonical form that the wallet signs.
import type { Schemas } from "../api/types";
import { BALLOT_KINDS } from "../ballots/kinds";
import { hasStandardSideLabels } from "../ballots/sides";
import { type Choice, isEncrypted, ranksOf, type VotingSystem } from "../count/model";
import { canonicalJson } from "../crypto/canonical-json";
import { sha256Hex } from "../crypto/sha256";
import { WalletError } from "./provider";
import { contentHashOf, type SignedVote } from "./typed-ballot";

/** Omits the hashes that the platform sends with a proposal: the wallet signs only what the page shows. */
export type ShownProposal = Pick<
  Schemas["Proposal"],
  "id" | "spaceId" | "title" | "body" | "choices" | "rules" | "actions" | "startsAt"
>;

export async function signedVoteOf(proposal: ShownProposal): Promise<SignedVote> {
  const { id, spaceId, title, body, choices, rules, actions, startsAt } = proposal;
  if (!rules?.token || !startsAt || !hasStandardSideLabels(proposal)) {
    throw new WalletError("wallet-other-message");
  }
  const contentHash = await contentHashOf({
    actionsHash: actions.length === 0 ? null : await sha256Hex(canonicalJson(actions)),
    bodyHash: await sha256Hex(body),
    choices,
    rulesHash: await sha256Hex(canonicalJson(rules)),
    spaceId,
    startsAt,
    title,
  });
  return { id, title, choices, system: rules.system, token: rules.token, startsAt, contentHash };
}

/** A valid choice in the form that its receipt will have. */
export function canonicalChoice(choice: Choice, { rules }: ShownProposal): Choice {
  const sorted = (options: readonly number[]) => [...options].sort((one, other) => one - other);
  if (typeof choice === "number" || isEncrypted(choice)) {
    return choice;
  }
  if (!Array.isArray(choice)) {
    return Object.fromEntries(Object.entries(choice).filter(([, points]) => points !== 0));
  }
  return BALLOT_KINDS[rules?.system as VotingSystem] === "order"
    ? ranksOf(choice).map((rank) => (rank.length === 1 ? Number(rank[0]) : sorted(rank)))
    : sorted(choice.flat());
}

const INVISIBLE = /[\p{Default_Ignorable_Code_Point}\ufff9-\ufffb]/u;

/**
 * Normalizes a ballot's reason as the platform does. The platform drops invisible characters using tables that browsers
 * lack, so this drops those that the platform's version (`stored`) lacks. Nothing else is taken from `stored`.
 */
export function canonicalReason(written: string | null, stored: string): string | null {
  const kept = [...stored.normalize("NFD")];
  const own: string[] = [];
  for (const character of (written ?? "").replace(/[\v\f\u0085\u2028\u2029]/g, "\n").normalize("NFD")) {
    if (character === kept[own.length] || !INVISIBLE.test(character)) {
      own.push(character);
    }
  }
  return own.join("").normalize("NFC") || null;
}
