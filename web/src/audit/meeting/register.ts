// Adds a note to each vote whose register (its voters and their weights) differs from the meeting's earlier votes.
import { shareOfMembers } from "../statement/officer-shares";
import type { MeetingVote } from "../verify/meeting/attendance";

export function markOtherRegisters(votes: readonly MeetingVote[]): void {
  const hashOf = (vote?: MeetingVote) => vote?.records.first("ELECTORATE").registerHash;
  const countsHeads = ({ shown }: MeetingVote) => !!shown.rules.oneMemberOneVote;
  const unchanged = new Set<MeetingVote>();
  for (const [i, vote] of votes.entries()) {
    const before = votes[i - 1];
    if (hashOf(before) === undefined || hashOf(vote) === undefined) {
      if (before && (countsHeads(before) || before.excluded.length > 0) && !countsHeads(vote)) {
        vote.notes.add("unlogged-register");
      }
    } else if (hashOf(before) === hashOf(vote)) {
      unchanged.add(vote);
    } else {
      vote.notes.add("register");
    }
  }
  const weighted = votes.filter((vote) => !countsHeads(vote));
  markExcludedWeights(weighted);
  markChangedVoters(votes, false, unchanged);
  markChangedVoters(weighted, true, unchanged);
}

/** Marks a vote if it and an earlier one disagree on the weight of the members whom either has excluded. */
function markExcludedWeights(votes: readonly MeetingVote[]): void {
  let earlier: MeetingVote[] = [];
  for (const vote of votes) {
    if (earlier.some((before) => contradict(before, vote))) {
      vote.notes.add("register");
      earlier = [];
    }
    earlier.push(vote);
  }
}

function contradict(before: MeetingVote, later: MeetingVote): boolean {
  const hasAll = !later.excluded.some((id) => before.excluded.includes(id));
  return surplus(before, later) > 0n || surplus(later, before) > 0n || (hasAll && surplus(later, before) < 0n);
}

/** The weight that `one` gives to the members excluded from the other vote, minus their logged weight there. */
function surplus(one: MeetingVote, { records, excluded }: MeetingVote): bigint {
  const { excludedWeight } = records.first("ELECTORATE");
  return excludedWeight === undefined
    ? 0n
    : shareOfMembers(one, new Set(excluded)).weight - BigInt(String(excludedWeight));
}

/**
 * Compares each voter, or each weight, with the last vote that has not excluded the voter.
 *
 * @param unchanged the votes whose new voters can only be invitees who have accepted
 */
function markChangedVoters(
  votes: readonly MeetingVote[],
  isOfWeights: boolean,
  unchanged: ReadonlySet<MeetingVote>,
): void {
  let before = new Map<string, bigint>();
  let alwaysExcluded = votes[0]?.excluded ?? [];
  for (const vote of votes) {
    const { own, excluded, records } = vote;
    const amounts = new Map([...before].filter(([id]) => excluded.includes(id)));
    // Invitees are the last voters. They have new ids in each vote, so they are added up.
    const members = own.size - Number(records.first("ELECTORATE").invitees ?? 0);
    for (const [i, [id, weight]] of [...own].entries()) {
      add(amounts, i < members ? id : "invitees", isOfWeights || weight === 0n ? weight : 1n);
    }
    const comparable = new Map<string, bigint>();
    for (const [id, amount] of [...amounts].filter(([one]) => !alwaysExcluded.includes(one))) {
      add(comparable, unchanged.has(vote) && !before.has(id) ? "invitees" : id, amount);
    }
    // An invitee who accepted and was excluded at once drops out of the invitees' sum without a visible weight.
    const unseen = unchanged.has(vote) && before.has("invitees") ? excluded.filter((id) => !before.has(id)) : [];
    if (unseen.length > 0) {
      add(comparable, "invitees", (before.get("invitees") ?? 0n) - (comparable.get("invitees") ?? 0n));
    }
    const hasChanged = (id: string) => comparable.get(id) !== before.get(id);
    if (vote !== votes[0] && [...comparable.keys(), ...before.keys()].some(hasChanged)) {
      vote.notes.add("register");
    }
    alwaysExcluded = [...alwaysExcluded.filter((id) => excluded.includes(id)), ...unseen];
    before = amounts;
  }
}

function add(amounts: Map<string, bigint>, id: string, amount: bigint): void {
  if (amount > 0n) {
    amounts.set(id, (amounts.get(id) ?? 0n) + amount);
  }
}
