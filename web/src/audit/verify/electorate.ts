// Checks an archive's electorate (voters, weights and delegations) against its Merkle root, and computes the weight
// that each ballot must have.

import type { Hash } from "../../crypto/sha256";
import { leafHash, merkleRoot } from "../merkle";
import type { Archive } from "./files/archive";
import type { Findings } from "./findings";
import { parseWithSchema } from "./forms";
import type { Records, ShownVote } from "./records";

/** Weight that is delegated to `target`. */
interface Flow {
  /** The weight's owner, then any intermediate delegates. If one of them votes, `target` loses this weight. */
  via: string[];
  target: string;
  amount: bigint;
}

export interface Electorate {
  /** Each voter's weight with all that was delegated. */
  weights: Map<string, bigint>;
  flows: Flow[];
  total: bigint;
  /** The number of voters, not counting `proxies`. */
  size: number;
  /** The delegates without own weight, if the log says that they are not among the voters. */
  proxies: ReadonlySet<string>;
  /** The invitees who were given their vote after the start, and how many of them by a corrected address. */
  admitted: { count: number; weight: bigint; readdressed: number };
}

export async function checkElectorate(
  archive: Archive,
  { result, rules }: ShownVote,
  records: Records,
  findings: Findings,
): Promise<Electorate> {
  const weights = new Map<string, bigint>();
  const delegates = new Map<string, { received: bigint; sourcesRoot: string; sources: Hash[] }>();
  const leaves: Hash[] = [];
  const oneVote = 10n ** BigInt(records.scale.weightDecimals);
  const withoutVote: string[] = [];
  let total = 0n;
  for await (const line of archive.lines("electorate.jsonl")) {
    const { voterId, address, ownWeight, receivedWeight, sourcesRoot } = parseWithSchema("leaf", line, findings);
    const [own, received] = [BigInt(ownWeight), BigInt(receivedWeight)];
    findings.require(isNew(voterId, weights) && own >= 0n && received >= 0n, "electorate", voterId);
    findings.require(!rules.oneMemberOneVote || own === 0n || own === oneVote, "electorate", voterId);
    findings.require(!!rules.token || address === undefined, "electorate", voterId);
    weights.set(voterId, own + received);
    leaves.push(await leafHash(line));
    total += own;
    if (own === 0n) {
      withoutVote.push(voterId);
    }
    if (received > 0n || sourcesRoot !== undefined) {
      delegates.set(voterId, { received, sourcesRoot, sources: [] });
    }
  }
  findings.require((await merkleRoot(leaves)) === result.electorateRoot, "electorate");

  const flows: Flow[] = [];
  for await (const line of archive.lines("flows.jsonl")) {
    const { ownerId, amount, path } = parseWithSchema("flow", line, findings);
    const via: string[] = [ownerId, ...path.map(({ delegateId }: { delegateId: string }) => delegateId)];
    const target = via.pop() ?? "";
    findings.require(delegates.has(target) && via.length > 0 && BigInt(amount) >= 0n, "electorate", target);
    delegates.get(target)?.sources.push(await leafHash(line));
    flows.push({ via, target, amount: BigInt(amount) });
  }
  findings.require(flows.length === 0 || rules.delegation?.depth !== "0", "electorate");
  const arrived = sumFlowsBy(flows, ({ target }) => target);
  for (const [id, { received, sourcesRoot, sources }] of delegates) {
    findings.require(arrived.get(id) === received && (await merkleRoot(sources)) === sourcesRoot, "electorate", id);
  }
  for (const [id, given] of sumFlowsBy(flows, ({ via }) => via[0] ?? "")) {
    findings.require(given <= (weights.get(id) ?? 0n) - (arrived.get(id) ?? 0n), "electorate", id);
  }

  findings.require(rules.inviteesEligible === true || inviteesOf(records) === 0, "electorate");
  const proxies = proxiesOf(withoutVote, records, findings);
  const admitted = admitInvitees(weights, flows, records, findings);
  return { weights, flows, total, size: leaves.length - proxies.size, proxies, admitted };
}

/** The proxy holders without a vote; empty if the log lacks their count, so that they count as voters. */
function proxiesOf(withoutVote: readonly string[], records: Records, findings: Findings): Set<string> {
  const logged = records.of("ELECTORATE")[0]?.fields.proxies;
  findings.require(logged === undefined || String(logged) === String(withoutVote.length), "electorate");
  return new Set(logged === undefined ? [] : withoutVote);
}

/** Requires lower case, so that an id cannot appear twice in different spellings. */
const isNew = (id: string, known: ReadonlyMap<string, bigint>) => id === id.toLowerCase() && !known.has(id);

const inviteesOf = (records: Records) => Number(records.of("ELECTORATE")[0]?.fields.invitees ?? 0);

/** Passes the weights of invitees, whose leaves are the last ones, to the accounts that have accepted. */
function admitInvitees(
  weights: Map<string, bigint>,
  flows: readonly Flow[],
  records: Records,
  findings: Findings,
): Electorate["admitted"] {
  const areMarked = records.of("ELECTORATE")[0]?.fields.invitees !== undefined;
  const open = new Set([...weights.keys()].slice(areMarked ? Math.max(0, weights.size - inviteesOf(records)) : 0));
  // An invitee may not be part of a delegation: the ballot of their new account would not take that weight back.
  const inFlows = new Set(flows.flatMap(({ via, target }) => [...via, target]));
  const admitted = { count: 0, weight: 0n, readdressed: 0 };
  for (const { fields } of records.of("INVITEE_ADMITTED")) {
    const [inviteeId, voterId] = [String(fields.inviteeId), String(fields.voterId)];
    const weight = weights.get(inviteeId) ?? 0n;
    const mayJoin = open.delete(inviteeId) && !inFlows.has(inviteeId) && isNew(voterId, weights);
    if (findings.require(mayJoin, "electorate", voterId)) {
      weights.set(voterId, weight).delete(inviteeId);
      admitted.count++;
      admitted.weight += weight;
      admitted.readdressed += "readdressed" in fields ? 1 : 0;
    }
  }
  if (admitted.count > 0 && !areMarked && findings.require(!records.isFormat2, "electorate")) {
    findings.limits.add("invitees");
  }
  return admitted;
}

/** The weight that ballots of `voters` take back from each delegate, and the number of people still represented. */
export function delegatedAfter(
  { flows, proxies }: Electorate,
  voters: { has(id: string): boolean },
): { takenBack: Map<string, bigint>; represented: bigint; proxyBallots: number } {
  const isTakenBack = ({ via }: Flow) => via.some((id) => voters.has(id));
  const used = flows.filter((flow) => voters.has(flow.target) && !isTakenBack(flow));
  return {
    takenBack: sumFlowsBy(flows.filter(isTakenBack), ({ target }) => target),
    represented: BigInt(new Set(used.map(({ via }) => via[0])).size),
    proxyBallots: new Set(used.map(({ target }) => target).filter((id) => proxies.has(id))).size,
  };
}

export function sumFlowsBy(flows: readonly Flow[], idOf: (flow: Flow) => string): Map<string, bigint> {
  const all = new Map<string, bigint>();
  for (const flow of flows) {
    all.set(idOf(flow), (all.get(idOf(flow)) ?? 0n) + flow.amount);
  }
  return all;
}
