// Computes how much of a vote's weight depends on the check-in desk: on lines of the attendance log (journal) that
// officers entered for other members. A giver is a member who gave a proxy, and a holder is one who received it.
import { weigh, withGivers, without } from "../statement/officer-shares";
import type { DeskMembers, DeskShares } from "../statement/statement";
import type { MeetingVote } from "../verify/meeting/attendance";
import { microsOf, textsOf } from "../verify/records";
import { holding, inOrder, type Journal, type JournalLine, periodOf, replay } from "./journal";

export function deskShares(vote: MeetingVote, journal: Journal): DeskMembers {
  const { records, own, flows, voters, ownVoters, senders } = vote;
  const [start, end] = periodOf(vote);
  const journalAtRecord = (kind: string, isMade?: (line: JournalLine) => boolean) =>
    holding(journal.slice(0, Number(records.first(kind).journalLines)), isMade);
  const lastProxyLines = lastLines(
    journalAtRecord("ELECTORATE", ({ carriedFrom }) => !carriedFrom),
    start,
    ["PROXY", "PROXY_ENDED"],
  );
  const lastInOrOutLines = lastLines(journalAtRecord("ATTENDED"), end, ["IN", "OUT"]);
  const inPerson = new Set(textsOf(records.first("ATTENDED").inPerson));
  const holders = replay(journalAtRecord("ELECTORATE"), start).proxies;
  const lapsed = without(holders.keys(), [...voters, ...flows.map(({ via: [giver = ""] }) => giver)]);
  const ofExcludedHolders = lapsed.filter((id) => vote.excluded.includes(holders.get(id) ?? ""));
  const counted = withGivers(vote, voters);
  const nonVotersEnteredAs = (kind: string) =>
    without(
      withGivers(
        vote,
        byOfficers(lastInOrOutLines, kind).filter((id) => own.has(id)),
      ),
      counted,
    );
  const isNoUndo = ({ undoes, postponed }: JournalLine) => undoes === undefined || !!postponed;
  const holdersWithoutUndos = replay(journalAtRecord("ELECTORATE", isNoUndo), start).proxies;
  const presentWithoutUndos = replay(journalAtRecord("ATTENDED", isNoUndo), start, end).there;
  const presentWithUndos = replay(journalAtRecord("ATTENDED"), start, end).there;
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
    ["undone", [...withGivers(vote, undone)]],
  ] as const;

  const online = without(voters, textsOf(records.first("PAPER").voters));
  const sentOnline = without(senders, textsOf(records.first("PAPER").voters));
  const there = (lines: Journal) => [...sentOnline, ...replay(lines, start, end).there].filter((id) => own.has(id));
  const presentAtEnd = there(journalAtRecord("ATTENDED", ({ at }) => microsOf(at) <= end));
  const presentNow = there(journalAtRecord("ATTENDED"));
  const late = [...without(presentAtEnd, presentNow), ...without(presentNow, presentAtEnd)];
  const present = (people: readonly string[]) => weigh(vote, withGivers(vote, people));

  const all = new Set([...withGivers(vote, late), ...parts.flatMap(([, members]) => members)]);
  const shares: DeskShares = {
    all: weigh(vote, all),
    parts: parts.map(([name, members]) => [name, weigh(vote, members)]),
    late: late.length > 0 ? [present(presentAtEnd), present([...inPerson])] : null,
  };
  const byThemselves = [...lastInOrOutLines, ...lastProxyLines].filter(
    ({ by, memberId }) => by === memberId && own.has(by),
  );
  const concerned = withGivers(
    vote,
    byThemselves.map(({ by }) => by),
  );
  // A standing proxy has no line in the journal.
  for (const giver of without(
    flows.map(({ via: [owner = ""] }) => owner),
    holders.keys(),
  )) {
    concerned.add(giver);
  }
  return { shares, all, ofExcludedHolders, ofOwnEntries: without(concerned, [...withGivers(vote, online), ...voters]) };
}

/** Each member's last line of these kinds. */
function lastLines(journal: Journal, until: number, kinds: readonly string[]): Journal {
  const lines = inOrder(journal, until).filter(({ kind }) => kinds.includes(kind));
  return [...new Map(lines.map((line) => [line.memberId, line])).values()];
}

const byOfficers = (lines: Journal, wanted: string) =>
  lines.filter(({ kind, by, memberId }) => kind === wanted && by !== memberId).map(({ memberId }) => memberId);
