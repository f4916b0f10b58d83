// Compares an auditor's member register with a vote's voters. Matches people by id, then e-mail address, then name.
import type { ListedPerson, NamesById } from "./people-file";
import type { Roll, Voter } from "./roll";

/** A mismatch. Only `voter`: not in the register. Only `listed`: missing from the vote. Both: the weights differ. */
export interface RegisterDifference {
  listed?: ListedPerson;
  voter?: Voter;
}

/** Normalizes a name by sorting its words, so that "Okafor, Ada" becomes "ada okafor". */
const nameKey = (name = "") =>
  (
    name
      .normalize("NFKC")
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  )
    .sort()
    .join(" ");

const mayVote = ({ weight }: ListedPerson | Voter) => weight !== "0";

export function compareWithRegister(
  register: readonly ListedPerson[],
  roll: Pick<Roll, "voters" | "countsHeads">,
  names: NamesById,
): RegisterDifference[] {
  const [people, voters] = [new Set(register), new Set(roll.voters)];
  const differences: RegisterDifference[] = [];
  const agree = (listed: ListedPerson, voter: Voter) =>
    voter.status === "excluded" ||
    (listed.weight === null || roll.countsHeads ? mayVote(listed) === mayVote(voter) : listed.weight === voter.weight);

  /** Among people with the same key, those of equal weight are paired first. */
  const pair = (ofPerson: (listed: ListedPerson) => string, ofVoter: (voter: Voter) => string) => {
    const byKey = groupBy(voters, ofVoter);
    for (const mustAgree of [true, false]) {
      for (const listed of people) {
        const voter = byKey.get(ofPerson(listed))?.find((one) => voters.has(one) && (!mustAgree || agree(listed, one)));
        if (voter) {
          people.delete(listed);
          voters.delete(voter);
          differences.push(...(agree(listed, voter) ? [] : [{ listed, voter }]));
        }
      }
    }
  };
  const idOf = ({ id }: ListedPerson | Voter) => id;
  const known = (voter: Voter) => nameKey(names.get(voter.id)?.name);
  pair(idOf, idOf);
  pair(idOf, ({ wallet }) => wallet);
  // Matches by e-mail or name only if the register has no id, so that a namesake's account cannot pass for a member.
  pair(
    ({ id, email }) => (id ? "" : email),
    ({ id }) => names.get(id)?.email ?? "",
  );
  pair(({ id, name }) => (id ? "" : nameKey(name)), known);
  // Invitees get a new id in each vote, so they are matched by name.
  pair(
    ({ name }) => nameKey(name),
    (voter) => (voter.isInvitee ? known(voter) : ""),
  );
  return [
    ...differences,
    ...[...people].filter(mayVote).map((listed) => ({ listed })),
    ...[...voters].filter(mayVote).map((voter) => ({ voter })),
  ];
}

/** Leaves out the voters whose key is empty. */
function groupBy(voters: Iterable<Voter>, keyOf: (voter: Voter) => string): Map<string, Voter[]> {
  const groups = new Map<string, Voter[]>();
  for (const voter of voters) {
    const key = keyOf(voter);
    const group = groups.get(key) ?? [];
    group.push(voter);
    groups.set(key, group);
  }
  groups.delete("");
  return groups;
}
