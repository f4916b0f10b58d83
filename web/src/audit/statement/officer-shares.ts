// Computes how much of a meeting's vote depends on trusting the platform, the tellers and the attendance desk.
import type { MeetingVote } from "../verify/meeting/attendance";
import { stringsOf } from "../verify/records";
import type { Share } from "./margin";
import { type DeskMembers, haveAllVoted, type Statement, statementOf } from "./statement";

/** These people, plus the members who gave them a proxy and have no ballot of their own. */
export function withProxyGivers({ flows, voters }: MeetingVote, people: Iterable<string>): Set<string> {
  const [holders, voted] = [new Set(people), new Set(voters)];
  const givers = flows.filter(({ target }) => holders.has(target)).map(({ via: [giver = ""] }) => giver);
  return new Set([...holders, ...givers.filter((giver) => !voted.has(giver))]);
}

export function shareOfMembers({ own }: MeetingVote, members: Iterable<string>): Share {
  const weights = [...members].map((id) => own.get(id) ?? 0n).filter((weight) => weight > 0n);
  return { weight: weights.reduce((all, one) => all + one, 0n), members: weights.length };
}

export function without(people: Iterable<string>, others: Iterable<string>): string[] {
  const taken = new Set(others);
  return [...people].filter((id) => !taken.has(id));
}

/** Builds the audit figures of a meeting's vote. `desk` is null if the vote is checked without its meeting. */
export function statementInMeeting(vote: MeetingVote, desk: DeskMembers | null): Statement {
  const { shown, records, voters, onPaper, excluded, notes } = vote;
  const { result, rules } = shown;
  const { removedRows, waivedBy } = records.first("ATTENDED");
  const { excludedWeight } = records.first("ELECTORATE");
  const paperVoters = stringsOf(records.first("PAPER").voters);
  const paper = withProxyGivers(vote, paperVoters);
  const removed = withProxyGivers(vote, without(stringsOf(removedRows), voters));
  const tellers = {
    weight: onPaper.weight,
    ballots: Number(onPaper.ballots),
    members: shareOfMembers(vote, paper).members,
  };
  const byOfficers = new Set([...removed, ...(desk?.all ?? []), ...(desk?.ofExcludedHolders ?? [])]);
  const others = shareOfMembers(vote, without(byOfficers, paper));
  const ownEntries = shareOfMembers(vote, desk?.ofOwnEntries ?? []);
  const givers = shareOfMembers(vote, desk?.ofExcludedHolders ?? []);
  const heads = BigInt(excluded.length) * 10n ** BigInt(records.scale.weightDecimals);
  const weightOfExcluded =
    rules.oneMemberOneVote || excluded.length === 0 ? heads : BigInt(String(excludedWeight ?? 0));
  const statement = statementOf(shown, records.scale, paperVoters.length);
  // Notes a missing count of paper ballots, if some could exist. A postal vote, for example, runs to its scheduled end,
  // and absent members could have mailed one.
  const hasRunOut = Date.parse(result.endsAt) >= Date.parse(result.scheduledEndsAt);
  if (
    rules.paper &&
    paperVoters.length + stringsOf(records.first("PAPER").setAside).length === 0 &&
    (removed.size > 0 || !haveAllVoted(result) || hasRunOut)
  ) {
    notes.add("waived");
  }
  if (rules.paper && removedRows === undefined) {
    notes.add("unlogged-sheet");
  }
  return {
    ...statement,
    platform: {
      weight: statement.cast.weight - tellers.weight + ownEntries.weight,
      ballots: statement.cast.ballots - tellers.ballots,
      members: shareOfMembers(vote, withProxyGivers(vote, without(voters, paperVoters))).members + ownEntries.members,
    },
    officers: {
      tellers,
      removed: shareOfMembers(vote, removed),
      desk: desk?.shares ?? null,
      ownEntries,
      waivedBy: stringsOf(waivedBy),
      together: {
        weight: tellers.weight + others.weight + weightOfExcluded,
        members: tellers.members + others.members + excluded.length,
      },
      excluded: {
        members: excluded.length + givers.members,
        weight: weightOfExcluded > 0n || excludedWeight !== undefined ? weightOfExcluded + givers.weight : null,
      },
    },
    remarks: new Set([...statement.remarks, ...notes]),
  };
}
