// Verifies a decided vote with its archive. `./dao verify` does the same: docs/formats/archive.md.

import { Problem } from "../../api/problem";
import type { PublicData } from "../../secret/public-data";
import { canonicalJson } from "../canonical-json";
import { type Checkpoint, isCheckpointSigned, parseCheckpoint } from "../log/note";
import { continueLog } from "../log/remembered";
import { recount } from "../recount";
import { sha256Hex } from "../sha256";
import { Archive } from "./archive";
import { type Ballots, checkBallots } from "./ballots";
import { checkElectorate } from "./electorate";
import { checkEntries, type Entries, searchGaps } from "./entries";
import { Findings } from "./findings";
import { checkRecords, hasResult, type ShownVote } from "./records";

/** What was read from an archive. */
export interface VerifiedVote {
  checkpoint: Checkpoint;
  keys: string[];
  entries: Entries;
  counted: Ballots["counted"];
  /** False for a vote from before the platform had a log. */
  isLogged: boolean;
  /** The checked public data of a secret vote. */
  secret: PublicData | null;
}

export interface Verification {
  findings: Findings;
  /** Null if the archive cannot be read. */
  read: VerifiedVote | null;
}

/** Checks the archive, and then the public log. Throws a `Problem` if that cannot be reached. */
export async function verifyVote(
  zip: Blob,
  vote: ShownVote,
  onProgress: (part: number) => void,
): Promise<Verification> {
  const { findings, read } = await verifyArchive(zip, vote, (part) => onProgress(part / 2));
  if (read !== null && !findings.wrong.has("signature")) {
    const fault = await continueLog(read.checkpoint);
    findings.require(fault === null, fault ?? "forked");
    const onSearch = (part: number) => onProgress((1 + part) / 2);
    await searchGaps(read.entries, vote.id, read.checkpoint.size, findings, onSearch).catch((problem) =>
      problem instanceof Problem && problem.status === 404 ? findings.require(false, "stale") : Promise.reject(problem),
    );
  }
  return { findings, read };
}

/** The checks that need only the archive. */
export async function verifyArchive(
  zip: Blob,
  vote: ShownVote,
  onProgress: (part: number) => void,
): Promise<Verification> {
  const findings = new Findings();
  try {
    return { findings, read: await check(await Archive.open(zip), vote, findings, onProgress) };
  } catch {
    findings.require(false, "unreadable");
    return { findings, read: null };
  }
}

async function check(
  archive: Archive,
  vote: ShownVote,
  findings: Findings,
  onProgress: (part: number) => void,
): Promise<VerifiedVote> {
  const { result, rules } = vote;
  const keys = await archive.allLines("keys.txt");
  const checkpoint = parseCheckpoint(await archive.text("checkpoint.txt"));
  findings.requireSigned(await isCheckpointSigned(checkpoint, keys), "signature");
  const entries = await checkEntries(archive, vote.id, checkpoint, findings);
  const records = await checkRecords(archive, vote, entries.numbers, findings);
  const electorate = await checkElectorate(archive, result.electorateRoot ?? "", records, findings);
  const context = { vote, numbers: entries.numbers, records, electorate };
  const {
    counted,
    groups,
    secret: ballots,
    represented,
  } = await checkBallots(archive, context, findings, rules.secret ? () => {} : onProgress);
  const secret =
    rules.secret &&
    (await (await import("./secret")).checkSecret(archive, { vote, records, ballots }, findings, onProgress));
  const read = { checkpoint, keys, entries, counted, isLogged: records.isLogged, secret: secret ? secret.data : null };
  const sums = secret ? secret.sums : null;
  if (rules.secret && sums === null) {
    findings.require(!hasResult(vote), "encrypted");
    return read;
  }

  const eligible = { weight: String(electorate.total), voters: String(electorate.size) };
  const frame = { ...result, proposalId: vote.id, system: rules.system ?? result.system, eligible };
  const isSame = (await recount(vote, frame, groups, represented, sums)) === (await sha256Hex(canonicalJson(result)));
  findings.require(isSame && vote.outcome === result.outcome, "recount");
  return read;
}
