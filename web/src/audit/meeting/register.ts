// Marks a vote whose voters or weights are not those of the meeting's earlier votes.
import type { MeetingVote } from "../verify/attendance";

export function markOtherRegisters(votes: readonly MeetingVote[]): void {
  mark(votes, () => 1n);
  mark(
    votes.filter(({ shown }) => !shown.rules.oneMemberOneVote),
    (own) => own,
  );
}

/** Compares an amount for each voter with the last vote that has not excluded the voter. */
function mark(votes: readonly MeetingVote[], amountOf: (own: bigint) => bigint): void {
  let before = new Map<string, bigint>();
  let alwaysExcluded = votes[0]?.excluded ?? [];
  for (const vote of votes) {
    const { own, excluded, records } = vote;
    const amounts = new Map([...before].filter(([id]) => excluded.includes(id)));
    // Invitees are the last voters. They have new ids in each vote, so they are added up.
    const members = own.size - Number(records.first("ELECTORATE").invitees ?? 0);
    for (const [i, [id, weight]] of [...own].entries()) {
      const key = i < members ? id : "invitees";
      if (weight > 0n) {
        amounts.set(key, (amounts.get(key) ?? 0n) + amountOf(weight));
      }
    }
    const hasChanged = (id: string) => amounts.get(id) !== before.get(id) && !alwaysExcluded.includes(id);
    if (vote !== votes[0] && [...amounts.keys(), ...before.keys()].some(hasChanged)) {
      vote.notes.add("register");
    }
    alwaysExcluded = alwaysExcluded.filter((id) => excluded.includes(id));
    before = amounts;
  }
}
