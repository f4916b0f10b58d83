// Computes how much of a vote's weight depends on the check-in desk: on lines of the attendance log (journal) that
// officers entered for other members. A giver is a member who gave a proxy, and a holder is one who received it.
import { shareOfMembers, without, withProxyGivers } from "../statement/officer-shares";
import type { DeskMembers, DeskShares } from "../statement/statement";
import type { MeetingVote } from "../verify/meeting/attendance";
import { microsOf, stringsOf } from "../verify/records";
import { type Journal, type JournalLine, linesInEffect, linesInEffectOrder, periodOf, replayJournal } from "./journal";

export function deskShares(vote: MeetingVote, journal: Journal): DeskMembers {
  const { records, own, flows, voters, ownVoters, senders } = vote;
  const [start, end] = periodOf(vote);
  const journalAtRecord = (kind: string, isMade?: (line: JournalLine) => boolean) =>
    linesInEffect(journal.slice(0, Number(records.first(kind).journalLines)), isMade);
  const notCarriedOver = journalAtRecord("ELECTORATE", ({ carriedFrom }) => !carriedFrom);
  const lastProxyLines = lastLines(notCarriedOver, start, ["PROXY", "PROXY_ENDED"]);
  const lastInOrOutLines = lastLines(journalAtRecord("ATTENDED"), end, ["IN", "OUT"]);
  const inPerson = new Set(stringsOf(records.first("ATTENDED").inPerson));
  const holders = replayJournal(journalAtRecord("ELECTORATE"), start).proxies;
  const givers = flows.map(({ via: [giver = ""] }) => giver);
  const lapsed = without(holders.keys(), [...voters, ...givers]);
  const ofExcludedHolders = lapsed.filter((id) => vote.excluded.includes(holders.get(id) ?? ""));
  const counted = withProxyGivers(vote, voters);
  const enteredAs = (kind: string) => byOfficers(lastInOrOutLines, kind).filter((id) => own.has(id));
  const nonVotersEnteredAs = (kind: string) => without(withProxyGivers(vote, enteredAs(kind)), counted);
  const isNoUndo = ({ undoes, postponed }: JournalLine) => undoes === undefined || !!postponed;
  const holdersWithoutUndos = replayJournal(journalAtRecord("ELECTORATE", isNoUndo), start).proxies;
  const presentWithoutUndos = replayJournal(journalAtRecord("ATTENDED", isNoUndo), start, end).there;
  const presentWithUndos = replayJournal(journalAtRecord("ATTENDED"), start, end).there;
  const undone = without(own.keys(), ownVoters).filter(
    (id) => presentWithUndos.has(id) !== presentWithoutUndos.has(id) || holders.get(id) !== holdersWithoutUndos.get(id),
  );
  const parts = [
    ["entered", without(byOfficers(lastProxyLines, "PROXY"), ownVoters).filter((id) => holders.has(id))],
    ["carried", without(holders.keys(), [...ownVoters, ...lastProxyLines.map(({ memberId }) => memberId)])],
    ["ended", without(byOfficers(lastProxyLines, "PROXY_ENDED"), voters)],
    ["lapsed", without(lapsed, ofExcludedHolders)],
    ["idle", nonVotersEnteredAs("IN")],
    ["out", nonVotersEnteredAs("OUT")],
    ["undone", [...withProxyGivers(vote, undone)]],
  ] as const;

  const online = without(voters, stringsOf(records.first("PAPER").voters));
  const sentOnline = without(senders, stringsOf(records.first("PAPER").voters));
  const there = (lines: Journal) =>
    [...sentOnline, ...replayJournal(lines, start, end).there].filter((id) => own.has(id));
  const presentAtEnd = there(journalAtRecord("ATTENDED", ({ at }) => microsOf(at) <= end));
  const presentNow = there(journalAtRecord("ATTENDED"));
  const late = [...without(presentAtEnd, presentNow), ...without(presentNow, presentAtEnd)];
  const present = (people: readonly string[]) => shareOfMembers(vote, withProxyGivers(vote, people));

  const all = new Set([...withProxyGivers(vote, late), ...parts.flatMap(([, members]) => members)]);
  const shares: DeskShares = {
    all: shareOfMembers(vote, all),
    parts: parts.map(([name, members]) => [name, shareOfMembers(vote, members)]),
    late: late.length > 0 ? [present(presentAtEnd), present([...inPerson])] : null,
  };
  const selfEntered = [...lastInOrOutLines, ...lastProxyLines]
    .filter(({ by, memberId }) => by === memberId && own.has(by))
    .map(({ by }) => by);
  const concerned = withProxyGivers(vote, selfEntered);
  // A standing proxy has no line in the journal.
  for (const giver of without(givers, holders.keys())) {
    concerned.add(giver);
  }
  return {
    shares,
    all,
    ofExcludedHolders,
    ofOwnEntries: without(concerned, [...withProxyGivers(vote, online), ...voters]),
  };
}

/** Each member's last line of these kinds. */
function lastLines(journal: Journal, until: number, kinds: readonly string[]): Journal {
  const lines = linesInEffectOrder(journal, until).filter(({ kind }) => kinds.includes(kind));
  return [...new Map(lines.map((line) => [line.memberId, line])).values()];
}

const byOfficers = (lines: Journal, wanted: string) =>
  lines.filter(({ kind, by, memberId }) => kind === wanted && by !== memberId).map(({ memberId }) => memberId);
