// Verifies a decided vote with its archive. `./dao verify` does the same: docs/formats/archive.md.

import { staysSealed } from "../../count/sealed";
import { canonicalJson } from "../../crypto/canonical-json";
import { sha256Hex } from "../../crypto/sha256";
import type { PublicData } from "../../secret/public-data";
import { type Checkpoint, parseCheckpoint, signerOf } from "../log/note";
import { recount } from "../recount";
import { statementInMeeting } from "../statement/officer-shares";
import { type Statement, statementOf } from "../statement/statement";
import { type Ballots, checkBallots } from "./ballots";
import { checkElectorate, type Electorate } from "./electorate";
import { checkEntries, type Entries } from "./entries";
import { Archive, type ArchiveSource, parseJson } from "./files/archive";
import { isPageOf } from "./files/archive-page";
import { Findings } from "./findings";
import { parseWithSchema } from "./forms";
import { searchLog } from "./log-search";
import { checkAttendance, type MeetingVote } from "./meeting/attendance";
import { TellerSheet } from "./meeting/sheet";
import { checkRecords, type Records, type ShownVote } from "./records";
import type { Signing } from "./token/token-signatures";
import { checkWithdrawals } from "./withdrawals";
import { checkWording } from "./wording";

/** The part of any archive that ties it to a log. */
export interface SignedArchive {
  checkpoint: Checkpoint;
  keys: readonly string[];
  /** The fingerprint of the archive's own key, if that has signed the checkpoint. */
  signer: string | null;
}

/** A vote as it was read from an archive. */
export interface VerifiedVote extends SignedArchive {
  entries: Entries;
  counted: Ballots["counted"];
  admitted: Electorate["admitted"];
  scale: Records["scale"];
  /** The files that no check has read. */
  others: readonly string[];
  /** False if the archive does not show the vote in the log from its beginning. */
  isLogged: boolean;
  /** The checked public data of a secret vote. */
  secret: PublicData | null;
  /** The fingerprint of its trustees, if it has any. */
  group: string | null;
  resultHash: string;
  /** Whether this secret vote's totals must stay encrypted, because it has too few ballots or missed its quorum. */
  isSealed: boolean;
  ofMeeting: MeetingVote | null;
  /** The audit figures; null if the vote has no result or a check has failed. */
  statement: Statement | null;
  /** For a token vote: how each ballot was signed. `blockTime` is the time of the balances. */
  signings: ReadonlyMap<string, Signing> | undefined;
  blockTime: unknown;
}

export interface Verification<Read = VerifiedVote> {
  findings: Findings;
  /** Null if the archive cannot be read. */
  read: Read | null;
  /** The evidence that ties the archive to the platform: the reader's fingerprint, or the log, read in part or whole. */
  anchor: "key" | "part-of-log" | "log" | null;
}

type OnProgress = (part: number) => void;

/** Checks the archive, and then the public log, as {@link searchLog} does. */
export async function verifyVote(
  source: ArchiveSource,
  vote: ShownVote,
  onProgress: OnProgress,
  around?: number,
): Promise<Verification> {
  const verified = await verifyArchive(source, vote, (part) => onProgress(part / 2));
  return withLogCheck(verified, vote.id, (part) => onProgress((1 + part) / 2), around);
}

/** Checks an archive against the public log of the platform that serves this page. */
export async function withLogCheck(
  verified: Verification,
  id: string,
  onProgress: OnProgress,
  around?: number,
): Promise<Verification> {
  const { findings, read } = verified;
  if (!read?.signer) {
    return verified;
  }
  return { findings, read, anchor: (await searchLog(id, read, findings, onProgress, around)) ? "log" : "part-of-log" };
}

/** Reads the vote from the archive itself. Throws if it is unreadable. */
export async function readVote(source: ArchiveSource): Promise<ShownVote> {
  const archive = await Archive.open(source);
  const { format, title, body, choices, rules, outcome } = parseJson(await archive.text("vote.json"));
  const document = await archive.text("result.json");
  const result = JSON.parse(document);
  if (
    ![1, 2, 3, 4, 5].includes(format) ||
    typeof title !== "string" ||
    typeof body !== "string" ||
    canonicalJson(result) !== document
  ) {
    throw new SyntaxError("The archive has another format");
  }
  return { id: result.proposalId, title, body, choices, rules, outcome, result };
}

/**
 * The checks that need only the archive.
 *
 * @param isQuick leaves out the proofs and the recount of a secret vote, for a caller that needs only its statement
 */
export async function verifyArchive(
  source: ArchiveSource,
  vote: ShownVote,
  onProgress: OnProgress,
  findings = new Findings(),
  isQuick = false,
): Promise<Verification> {
  try {
    const archive = await Archive.open(source);
    const read = await check(archive, vote, findings, onProgress, isQuick);
    const statement = findings.wrong.size === 0 && !vote.isUnopened ? await buildStatement(archive, vote, read) : null;
    return { findings, read: { ...read, statement }, anchor: null };
  } catch {
    findings.require(false, "unreadable");
    return { findings, read: null, anchor: null };
  }
}

async function buildStatement(
  archive: Archive,
  vote: ShownVote,
  { ofMeeting, scale, admitted, signings }: Omit<VerifiedVote, "statement">,
): Promise<Statement> {
  const statement = ofMeeting ? statementInMeeting(ofMeeting, null) : statementOf(vote, scale);
  if (admitted.readdressed > 0) {
    statement.remarks.add("readdressed");
  }
  if (signings) {
    await (await import("./token/token")).addSignings(statement, archive, signings);
  }
  return statement;
}

export async function checkArchiveSignature(archive: Archive, findings: Findings): Promise<SignedArchive> {
  const checkpoint = parseCheckpoint(await archive.text("checkpoint.txt"));
  const keys = await archive.allLines("keys.txt");
  const signer = await signerOf(checkpoint, keys);
  findings.require(signer !== null, "signature");
  return { checkpoint, keys, signer };
}

async function check(
  archive: Archive,
  vote: ShownVote,
  findings: Findings,
  onProgress: OnProgress,
  isQuick: boolean,
): Promise<Omit<VerifiedVote, "statement">> {
  const { result, rules } = vote;
  parseWithSchema("vote", await archive.text("vote.json"), findings);
  parseWithSchema("rules", JSON.stringify(rules), findings);
  const { checkpoint, keys, signer } = await checkArchiveSignature(archive, findings);
  const entries = await checkEntries(archive, vote.id, checkpoint, findings);
  const records = await checkRecords(archive, vote, entries.numbers, findings);
  const { isLogged, scale } = records;
  checkWording(vote, records, findings);
  if (archive.has("readme.html")) {
    findings.require(await isPageOf(await archive.text("readme.html"), vote, scale.weightDecimals), "page");
  }
  const electorate = await checkElectorate(archive, vote, records, findings);
  const signings =
    rules.token &&
    (await (await import("./token/token")).checkToken(archive, rules.token, { vote, records, electorate }, findings));
  const sheet = new TellerSheet(vote, records, entries.numbers, findings);
  const context = { vote, numbers: entries.numbers, records, electorate, sheet };
  const checked = await checkBallots(archive, context, findings, rules.secret ? () => {} : onProgress);
  const { counted, groups, secret: ballots, represented, proxyBallots, castBy } = checked;
  const secret =
    rules.secret && !isQuick
      ? await (await import("./secret")).checkSecret(archive, { vote, records, ballots }, findings, onProgress)
      : null;
  const urn = sheet.finish(counted, castBy);
  const ofMeeting = checkAttendance(context, { counted, castBy }, findings);
  const eligible = {
    weight: String(electorate.total),
    voters: String(electorate.size),
    represented: String(represented),
    proxyBallots: String(proxyBallots),
    withdrawn: checkWithdrawals(vote, records, findings),
    ...(ofMeeting && { present: ofMeeting.present }),
  };
  const isSealed = secret !== null && staysSealed({ rules, eligible, urn }, secret.cast);
  const { admitted } = electorate;
  const resultHash = await sha256Hex(canonicalJson(result));
  const read = {
    checkpoint,
    keys,
    signer,
    entries,
    counted,
    admitted,
    scale,
    others: archive.others,
    isLogged,
    secret: secret?.data ?? null,
    group: secret?.data.trustees?.fingerprint ?? null,
    resultHash,
    isSealed,
    ofMeeting,
    signings,
    blockTime: records.first("ELECTORATE").blockTime,
  };
  if (vote.isUnopened || (rules.secret && secret === null)) {
    return read;
  }
  if (secret && !findings.require(secret.sums ? !(isSealed && records.isFormat2) : isSealed, "encrypted")) {
    return read;
  }
  if (secret?.sums && isSealed) {
    findings.limits.add("decrypted");
  }
  const frame = { ...result, proposalId: vote.id, system: rules.system ?? result.system, eligible };
  const sealedCast = secret && !secret.sums ? secret.cast : null;
  const hash = await recount({ ...vote, urn }, frame, groups, represented, secret?.sums, sealedCast);
  findings.require(hash === resultHash && vote.outcome === result.outcome, "recount");
  return read;
}
