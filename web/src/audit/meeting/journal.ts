// Replays a meeting's journal (its log of attendance and proxies), and checks each vote against it.

import type { Findings } from "../verify/findings";
import { listsExactly, type MeetingVote } from "../verify/meeting/attendance";
import { microsOf, stringsOf } from "../verify/records";

/** Tolerance in microseconds: server clocks differ, and a line is stored shortly after its timestamp. */
export const CLOCK_ERROR = 60e6;

interface PlainLine {
  kind: "IN" | "OUT" | "PROXY" | "PROXY_ENDED";
  memberId: string;
  holderId: string | null;
  at: string;
  /** When it happened, if the line was dated back. `at` is when it was entered. */
  heldAt: string | null;
  by: string;
  confirmedBy: string | null;
}

/** A line of the archive's `journal.jsonl`. */
export interface JournalLine extends PlainLine {
  /** The number, from 1, of the earlier line that this one undoes. It repeats that line's fields. */
  undoes?: number;
  /** Set if a postponement, not an officer, undid that line. */
  postponed?: true;
  /** The earlier meeting in which a proxy was given. */
  carriedFrom?: string;
}

export type Journal = readonly JournalLine[];

/** The lines that are in effect (not undone). With `isMade`, as if only the matching lines had been entered. */
export function linesInEffect(file: Journal, isMade: (line: JournalLine) => boolean = () => true): Journal {
  const undone = new Set(file.filter(isMade).map(({ undoes }) => undoes));
  return file.filter((line, index) => line.undoes === undefined && !undone.has(index + 1) && isMade(line));
}

/** The lines of the file as the API shows them. */
export function shownLines(file: Journal) {
  const holds = new Set(linesInEffect(file));
  const absent = { undoes: null, postponed: false, carriedFrom: null };
  return file.map((line, index) => ({ ...absent, ...line, number: index + 1, undone: !holds.has(line) }));
}

const timeOf = ({ at, heldAt }: PlainLine) => microsOf(heldAt ?? at);

/** The lines that have taken effect by a time, in that order. */
export const linesInEffectOrder = (journal: readonly PlainLine[], until: number): (PlainLine & { time: number })[] =>
  journal
    .map((line) => ({ ...line, time: timeOf(line) }))
    .filter(({ time }) => time <= until)
    .sort((one, other) => one.time - other.time);

/** Returns the members who were present at any instant of a period, and the proxies (giver to holder) at its end. */
export function replayJournal(
  journal: readonly PlainLine[],
  from: number,
  to = from,
): { there: Set<string>; proxies: Map<string, string> } {
  const there = new Set<string>();
  const proxies = new Map<string, string>();
  for (const { kind, memberId, holderId, time } of linesInEffectOrder(journal, to)) {
    if (kind === "IN") {
      there.add(memberId);
    } else if (kind === "OUT" && time <= from) {
      there.delete(memberId);
    }
    if (kind === "PROXY") {
      proxies.set(memberId, String(holderId));
    } else if (kind !== "OUT") {
      proxies.delete(memberId);
    }
  }
  return { there, proxies };
}

/** When a vote actually started and ended, in epoch microseconds. For a vote entered afterwards, both are `heldAt`. */
export function periodOf({ records, shown: { result } }: MeetingVote): [number, number] {
  const { heldAt } = records.first("PUBLISHED");
  return [microsOf(String(heldAt ?? result.startsAt)), microsOf(String(heldAt ?? result.endsAt))];
}

export function checkAgainstJournal(vote: MeetingVote, journal: Journal, isPostal: boolean, findings: Findings): void {
  const { records, own, senders } = vote;
  const [start, end] = periodOf(vote);
  /** Returns the journal as it was when a record was logged. Checks that it has every line entered before `until`. */
  const journalAtRecord = (kind: string, until: number) => {
    const size = Number(records.first(kind).journalLines);
    const isAll = journal.slice(size).every(({ at }) => microsOf(at) >= until - CLOCK_ERROR);
    findings.require(size >= 0 && size <= journal.length && isAll, "attendance");
    return journal.slice(0, size);
  };
  const { proxies } = replayJournal(linesInEffect(journalAtRecord("ELECTORATE", start)), start);
  const atEnd = journalAtRecord("ATTENDED", end);
  const { there } = replayJournal(linesInEffect(atEnd), start, end);
  checkProxies(vote, proxies, isPostal, findings);
  findings.require(
    listsExactly(records.first("ATTENDED").inPerson, new Set([...there, ...senders].filter((id) => own.has(id)))),
    "attendance",
  );
  // Everyone who may have been present. A member can vote and later have their arrival undone or their departure dated
  // back, so those corrections are ignored here.
  const plausible = replayJournal(
    linesInEffect(atEnd, ({ kind, at, heldAt, undoes }) =>
      undoes === undefined ? kind === "IN" || !heldAt : kind !== "IN" || microsOf(at) < start - CLOCK_ERROR,
    ),
    start - CLOCK_ERROR,
    end + CLOCK_ERROR,
  ).there;
  const onPaper = new Set(stringsOf(records.first("PAPER").voters));
  for (const id of isPostal ? [] : senders) {
    findings.require((onPaper.has(id) ? there : plausible).has(id), "attendance", id);
  }
  // Marks the vote as corrected if later lines change its attendance or proxies. A later postponement does not count.
  const last = linesInEffect(journal, ({ postponed, at }) => !postponed || microsOf(at) <= end);
  if (
    !listsExactly([...there], replayJournal(last, start, end).there) ||
    !listsExactly([...proxies], [...replayJournal(last, start).proxies].map(String))
  ) {
    vote.notes.add("corrected");
  }
}

function checkProxies(
  { shown, records, own, flows, notes }: MeetingVote,
  proxies: ReadonlyMap<string, string>,
  isPostal: boolean,
  findings: Findings,
): void {
  const { depth, mostOwners } = shown.rules.delegation ?? {};
  const unused = new Map(proxies);
  for (const { via, target, amount } of flows) {
    const [giver = ""] = via;
    const isGiven = unused.get(giver) === target && unused.delete(giver) && amount === own.get(giver);
    findings.require(isGiven || (isPostal && !mostOwners && !proxies.has(giver)), "proxies", giver);
  }
  const admitted = new Set(records.of("INVITEE_ADMITTED").map(({ fields }) => fields.voterId));
  for (const [giver, holder] of depth === "0" ? [] : unused) {
    if (own.get(giver) && !admitted.has(giver)) {
      findings.require(!own.has(holder) || admitted.has(holder), "proxies", giver);
      notes.add("lapsed");
    }
  }
}
