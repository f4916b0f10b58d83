// Checks each ballot against its receipt, the log, the rules and the electorate, and groups them for the count.

import type { Schemas } from "../../api/types";
import type { BallotGroup } from "../../count/model";
import { isEncrypted } from "../../count/model";
import { canonicalJson } from "../../crypto/canonical-json";
import { sha256Hex } from "../../crypto/sha256";
import { hasValidHash } from "../receipt";
import { delegatedAfter, type Electorate } from "./electorate";
import type { Archive } from "./files/archive";
import type { Findings } from "./findings";
import { parseWithSchema } from "./forms";
import type { TellerSheet } from "./meeting/sheet";
import { ProxyHolderBallots } from "./proxy-holders";
import { microsOf, type Records, type ShownVote } from "./records";
import { checkReplaced, checkRevisions } from "./revisions";
import { isValidChoice } from "./valid-choice";

interface StoredBallot {
  voterId: string;
  choice: unknown;
  weight: string;
  reason: string | null;
  receipt: Schemas["Receipt"] | null;
}

/** The data that the earlier checks have read. */
interface Context {
  vote: ShownVote;
  numbers: ReadonlyMap<string, number>;
  records: Records;
  electorate: Electorate;
  sheet: TellerSheet;
}

/** A secret ballot that counts. */
export interface SecretBallot {
  voterId: string;
  hash: string;
  weight: bigint;
}

export interface Ballots {
  /** By the id of the voter. */
  counted: Map<string, { revision: number; ballotHash: string }>;
  groups: BallotGroup[];
  secret: SecretBallot[];
  represented: bigint;
  proxyBallots: number;
  castBy: ProxyHolderBallots["castBy"];
}

/** Checks and groups the ballots. Reads them twice, because a ballot's weight depends on who else has voted. */
export async function checkBallots(
  archive: Archive,
  context: Context,
  findings: Findings,
  onProgress: (part: number) => void,
): Promise<Ballots> {
  const { vote, records, electorate, sheet } = context;
  const counted: Ballots["counted"] = new Map();
  for await (const line of archive.lines("ballots.jsonl")) {
    const { voterId, receipt }: StoredBallot = JSON.parse(line);
    findings.require(!counted.has(voterId), "ballot", voterId);
    counted.set(voterId, { revision: receipt?.revision ?? 0, ballotHash: receipt?.ballotHash ?? "" });
  }
  const { takenBack, represented, proxyBallots } = delegatedAfter(electorate, counted);

  const labelled = {
    rules: vote.rules,
    isOfMeeting: "meetingId" in records.first("PUBLISHED"),
    labels: records.labels.values(),
  };
  const holders = new ProxyHolderBallots(labelled, electorate, findings);
  const rulesHash = await sha256Hex(canonicalJson(vote.rules));
  const groups = new Map<string, BallotGroup>();
  const secret: SecretBallot[] = [];
  let done = 0;
  for await (const line of archive.lines("ballots.jsonl")) {
    onProgress(done++ / counted.size);
    const ballot: StoredBallot = parseWithSchema("ballot", line, findings);
    const { voterId, receipt } = ballot;
    const frozenWeight = electorate.weights.get(voterId);
    if (!receipt || frozenWeight === undefined) {
      findings.require(false, "ballot", voterId);
      continue;
    }
    const weight = frozenWeight - (takenBack.get(voterId) ?? 0n);
    const weightWhenCast = BigInt(receipt.weight);
    findings.require(await matches(ballot, receipt, vote.id), "ballot", voterId);
    findings.require(!!vote.rules.token || !("signatureHash" in receipt || "signature" in ballot), "ballot", voterId);
    findings.require(
      BigInt(ballot.weight) === weight && weight <= weightWhenCast && weightWhenCast <= frozenWeight,
      "weight",
      voterId,
    );
    holders.add(receipt);
    const entryNumber = context.numbers.get(receipt.ballotHash) ?? -1;
    sheet.add(receipt, !receipt.castBy && holders.isFirst(receipt), entryNumber, weight);
    const isAllowed = receipt.rulesHash === rulesHash && keepsToRules(receipt, vote, sheet, holders.isFirst(receipt));
    if (!findings.require(isAllowed, "invalid", voterId) || weight === 0n || sheet.isInUrn(voterId)) {
      continue;
    }
    if (isEncrypted(receipt.choice)) {
      secret.push({ voterId, hash: receipt.choice.encrypted, weight });
    } else {
      const name = `${weight} ${canonicalJson(receipt.choice)}`;
      groups.set(name, { choice: receipt.choice, weight, ballots: (groups.get(name)?.ballots ?? 0n) + 1n });
    }
  }
  checkRevisions(counted, context.numbers, records, findings);
  if (vote.rules.secret) {
    await checkReplaced(archive, counted, context.numbers, records, findings);
  }
  const { castBy } = holders;
  // A ballot cast by a proxy holder counts with its weight, and its giver counts as represented.
  const heads = { represented: represented + BigInt(castBy.size), proxyBallots: proxyBallots + castBy.size };
  return { counted, groups: [...groups.values()], secret, castBy, ...heads };
}

async function matches(ballot: StoredBallot, receipt: Schemas["Receipt"], proposalId: string): Promise<boolean> {
  const reasonHash = typeof ballot.reason === "string" ? await sha256Hex(ballot.reason) : null;
  return (
    receipt.voterId === ballot.voterId &&
    receipt.proposalId === proposalId &&
    canonicalJson(receipt.choice) === canonicalJson(ballot.choice) &&
    (receipt.reasonHash ?? null) === reasonHash &&
    (reasonHash !== null || ballot.reason === null) &&
    hasValidHash(receipt)
  );
}

function keepsToRules(
  { voterId, castAt, revision, choice }: Schemas["Receipt"],
  { rules, result, choices }: ShownVote,
  sheet: TellerSheet,
  isFirst: boolean,
): boolean {
  const at = microsOf(castAt);
  return (
    microsOf(result.startsAt) <= at &&
    (at < microsOf(result.endsAt) || sheet.has(voterId)) &&
    (isFirst || (Number.isInteger(revision) && revision > 1 && rules.changeOfVote !== "NONE")) &&
    (sheet.isInUrn(voterId) || (rules.secret ? isEncrypted(choice) : isValidChoice(choice, choices.length, rules)))
  );
}
