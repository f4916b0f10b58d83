// Checks the exclusions, the proxies and the attendance of a meeting's vote against its own archive.
import type { Remark } from "../../statement/statement";
import { type Electorate, sumFlowsBy } from "../electorate";
import type { Findings } from "../findings";
import { microsOf, needsMeeting, type Records, type ShownVote, stringsOf } from "../records";
import type { TellerSheet } from "./sheet";

/** The facts that only a vote of a meeting has. */
export interface MeetingVote {
  shown: ShownVote;
  records: Records;
  /** Each voter's own weight. */
  own: ReadonlyMap<string, bigint>;
  flows: Electorate["flows"];
  /** The ids of all members who have a ballot. */
  voters: readonly string[];
  /** The voters whose ballot was not cast by a proxy holder. */
  ownVoters: readonly string[];
  /** The members who submitted a ballot: for themselves, or as a proxy holder for another member. */
  senders: readonly string[];
  present: { voters: string; weight: string };
  excluded: readonly string[];
  admitted: Electorate["admitted"];
  /** The paper ballots, which rest on trust in the tellers. */
  onPaper: TellerSheet["cast"];
  notes: Set<Remark>;
}

/** Returns null for a vote outside a meeting, after checking that it has no meeting rules or records. */
export function checkAttendance(
  {
    vote,
    records,
    electorate,
    sheet,
  }: { vote: ShownVote; records: Records; electorate: Electorate; sheet: TellerSheet },
  { counted, castBy }: { counted: ReadonlyMap<string, unknown>; castBy: ReadonlyMap<string, string> },
  findings: Findings,
): MeetingVote | null {
  const { weights, flows, admitted } = electorate;
  const { meetingId, heldAt } = records.first("PUBLISHED");
  const { excluded } = records.first("ELECTORATE");
  if (meetingId === undefined) {
    findings.require(
      !needsMeeting(vote.rules) && [heldAt, excluded, records.of("ATTENDED")[0]].every((one) => one === undefined),
      "entries",
    );
    return null;
  }
  findings.require(
    heldAt === undefined || (!!vote.rules.paper && microsOf(String(heldAt)) <= microsOf(vote.result.startsAt)),
    "wording",
  );
  for (const id of stringsOf(excluded)) {
    findings.require(!weights.has(id.toLowerCase()), "electorate", id);
  }
  const received = sumFlowsBy(flows, ({ target }) => target);
  const own = new Map([...weights].map(([id, weight]) => [id, weight - (received.get(id) ?? 0n)]));
  const voters = [...counted.keys()];
  const ownVoters = voters.filter((id) => !castBy.has(id));
  const senders = [...new Set([...ownVoters, ...castBy.values()])];
  const read = { shown: vote, records, own, flows, voters, ownVoters, senders };
  checkProxies(read, findings);
  const isWaived = stringsOf(records.first("ATTENDED").waivedBy).length > 0;
  findings.require(!isWaived || (!!vote.rules.paper && records.of("PAPER").length === 0), "paper");
  return {
    ...read,
    present: countPresent(read, findings),
    excluded: stringsOf(excluded),
    admitted,
    onPaper: sheet.cast,
    notes: new Set([
      ...(heldAt === undefined ? [] : ["afterwards" as const]),
      ...(admitted.readdressed > 0 ? ["readdressed" as const] : []),
    ]),
  };
}

function checkProxies({ shown, own, flows }: Pick<MeetingVote, "shown" | "own" | "flows">, findings: Findings): void {
  const limit = Number(shown.rules.delegation?.mostOwners ?? 0);
  const held = new Map<string, number>();
  for (const { via, target, amount } of flows) {
    const count = (held.get(target) ?? 0) + 1;
    held.set(target, count);
    const isWithin = limit === 0 || (count <= limit && amount === own.get(via[0] ?? ""));
    findings.require(via.length === 1 && amount > 0n && isWithin, "proxies", target);
  }
}

function countPresent(
  { records, own, flows, senders }: Pick<MeetingVote, "records" | "own" | "flows" | "senders">,
  findings: Findings,
): MeetingVote["present"] {
  const logged = records.first("ATTENDED");
  const there = new Set(stringsOf(logged.inPerson).filter((id) => own.has(id)));
  const carried = flows.filter(({ via, target }) => there.has(target) && !via.some((id) => there.has(id)));
  const represented = sumFlowsBy(carried, ({ via }) => via[0] ?? "");
  const weights = [...[...there].map((id) => own.get(id) ?? 0n), ...represented.values()].filter(
    (weight) => weight > 0n,
  );
  const present = { voters: String(weights.length), weight: String(weights.reduce((all, one) => all + one, 0n)) };
  findings.require(
    records.of("ATTENDED").length === 1 &&
      records.of("ATTENDED")[0]?.number === records.closed &&
      senders.every((id) => there.has(id)) &&
      listsExactly(logged.inPerson, there) &&
      listsExactly(logged.represented, represented.keys()) &&
      logged.voters === present.voters &&
      logged.weight === present.weight,
    "attendance",
  );
  return present;
}

export const listsExactly = (field: unknown, ids: Iterable<string>): boolean =>
  JSON.stringify(stringsOf(field).sort()) === JSON.stringify([...ids].sort());
