import type { Schemas } from "../api/types";
import type { Pile, Rules } from "../count/ballots";
import { count } from "../count/count";
import { lotsOf } from "../count/lots";
import { canonical } from "./canonical";
import { hashOf } from "./hash";

interface Vote {
  rules: Rules;
  choices: readonly string[];
}

/** Counts all ballots again and returns the hash that the result then has. */
export async function recount(
  { rules, choices }: Vote,
  result: Schemas["ResultDocument"],
  piles: Pile[],
  represented = 0n,
): Promise<string> {
  const { proposalId, spaceId, startsAt, endsAt, scheduledEndsAt, electorateRoot, system } = result;
  const eligible = { ...result.eligible, represented: represented.toString() };
  const draw = await lotsOf(rules, choices.length);
  const counted = count({ system, rules, choices, eligible, piles }, draw);
  const rulesHash = await hashOf(canonical(rules));
  const frame = { proposalId, spaceId, startsAt, endsAt, scheduledEndsAt, electorateRoot, rulesHash };
  return hashOf(canonical({ ...frame, ...counted }));
}

/** The vote as a file that `./dao tally` counts (docs/formats/vote-file.md). */
export function voteFile(
  { rules, choices }: Vote,
  eligible: Schemas["ResultDocument"]["eligible"],
  piles: Pile[],
): string {
  const ballots = piles
    .filter(({ weight }) => weight > 0n)
    .map(({ choice, weight, ballots: number }) => ({ choice, weight: weight.toString(), count: Number(number) }));
  return JSON.stringify({ choices, rules, eligible, ballots }, null, 2);
}
