import type { Schemas } from "../api/types";
import { countVote } from "../count/count";
import type { BallotGroup, Rules, Sums } from "../count/model";
import { seededDraw } from "../count/seeded-draw";
import { canonicalJson } from "../crypto/canonical-json";
import { sha256Hex } from "../crypto/sha256";

interface Vote {
  rules: Rules;
  choices: readonly string[];
  urn?: Sums | null;
}

/** Recounts all ballots and returns the hash of the resulting document, to compare with the certified one. */
export async function recount(
  { rules, choices, urn = null }: Vote,
  result: Schemas["ResultDocument"],
  groups: BallotGroup[],
  represented = 0n,
  sums: Sums | null = null,
  sealed: Sums["cast"] | null = null,
): Promise<string> {
  const { proposalId, spaceId, startsAt, endsAt, scheduledEndsAt, electorateRoot, system } = result;
  const eligible = { ...result.eligible, represented: represented.toString() };
  const draw = await seededDraw(rules, choices.length);
  const counted = countVote({ system, rules, choices, eligible, groups, sums, sealed, urn }, draw);
  const rulesHash = await sha256Hex(canonicalJson(rules));
  const metadata = { proposalId, spaceId, startsAt, endsAt, scheduledEndsAt, electorateRoot, rulesHash };
  return sha256Hex(canonicalJson({ ...metadata, ...counted }));
}
