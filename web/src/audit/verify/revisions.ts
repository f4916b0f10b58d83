// Checks that no ballot was dropped: each log entry that the archive does not disclose must be a ballot that its own
// voter replaced. In the log, each ballot follows a label, a record that names its voter and revision.
import type { Schemas } from "../../api/types";
import { hasValidHash } from "../receipt";
import type { Archive } from "./files/archive";
import type { Findings } from "./findings";
import { parseWithSchema } from "./forms";
import type { Records } from "./records";

type Counted = ReadonlyMap<string, { revision: number; ballotHash: string }>;

export function checkRevisions(
  counted: Counted,
  numbers: ReadonlyMap<string, number>,
  records: Records,
  findings: Findings,
): void {
  /** For each explained entry, how many ballots without a label it replaces. */
  const explained = new Map(records.all.map(({ number }) => [number, 0]));
  const byVoter = explainLabelled(records, explained, findings);
  for (const [voterId, { revision, ballotHash }] of counted) {
    const number = numbers.get(ballotHash);
    if (number === undefined || !records.isOpenAt(number)) {
      findings.require(number === undefined && !records.hasAllBallots, "ballot", voterId);
      continue;
    }
    const own = byVoter.get(voterId) ?? { number: -1, revision: 0, count: 0 };
    byVoter.delete(voterId);
    const isLabelled = records.labels.has(number);
    const isLast = isLabelled
      ? own.number === number && own.revision === revision
      : own.number < number && own.revision < revision;
    findings.require(isLast, "dropped");
    explained.set(number, isLast ? revision - own.count - (isLabelled ? 0 : 1) : 0);
  }
  let unexplainedEntries = 0;
  for (let number = 0; number < numbers.size; number++) {
    unexplainedEntries -= explained.get(number) ?? -1;
    findings.require(unexplainedEntries >= 0 || !records.hasAllBallots, "entries");
    unexplainedEntries = Math.max(unexplainedEntries, 0);
  }
  findings.require(unexplainedEntries === 0 && byVoter.size === 0, "dropped");
  if (explained.size < numbers.size && findings.require(!records.isFormat2, "dropped")) {
    findings.limits.add("replaced");
  }
}

/**
 * Checks that every labelled entry of a secret vote is a ballot. A voter's device trusts a single inclusion proof, so
 * no other record may hide behind a label.
 */
export async function checkReplaced(
  archive: Archive,
  counted: Counted,
  numbers: ReadonlyMap<string, number>,
  { labels }: Records,
  findings: Findings,
): Promise<void> {
  const opened = new Set([...counted.values()].map(({ ballotHash }) => numbers.get(ballotHash)));
  for await (const line of archive.has("replaced.jsonl") ? archive.lines("replaced.jsonl") : []) {
    const receipt: Schemas["Receipt"] = parseWithSchema("receipt", line, findings);
    const number = numbers.get(receipt.ballotHash) ?? -1;
    const label = labels.get(number);
    if (label?.voterId === receipt.voterId && label.revision === receipt.revision && (await hasValidHash(receipt))) {
      opened.add(number);
    }
  }
  findings.require(
    [...labels.keys()].every((number) => opened.has(number)),
    "dropped",
  );
}

/** Returns each voter's last labelled ballot, and how many labels the voter has. */
function explainLabelled(records: Records, explained: Map<number, number>, findings: Findings) {
  const byVoter = new Map<string, { number: number; revision: number; count: number }>();
  for (const [number, { voterId, revision }] of [...records.labels].sort(([one], [other]) => one - other)) {
    const before = byVoter.get(voterId);
    const isFree = !explained.has(number) && !explained.has(number - 1);
    findings.require(isFree && records.isOpenAt(number) && revision > (before?.revision ?? 0), "ballot", voterId);
    explained.set(number - 1, 0).set(number, 0);
    byVoter.set(voterId, { number, revision, count: (before?.count ?? 0) + 1 });
  }
  return byVoter;
}
