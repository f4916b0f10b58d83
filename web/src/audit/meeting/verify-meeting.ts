// Verifies the archive of a meeting, as `./dao verify` does. The format is in docs/formats/meeting.md.

import { decidesNothing } from "../../count/model";
import { sha256Hex } from "../../crypto/sha256";
import { statementInMeeting } from "../statement/officer-shares";
import type { Statement } from "../statement/statement";
import { checkEntries, type Entries } from "../verify/entries";
import { Archive } from "../verify/files/archive";
import { pageOfMeeting } from "../verify/files/archive-page";
import { Findings } from "../verify/findings";
import { parseWithSchema } from "../verify/forms";
import { searchLog } from "../verify/log-search";
import type { MeetingVote } from "../verify/meeting/attendance";
import {
  checkArchiveSignature,
  readVote,
  type SignedArchive,
  type Verification,
  verifyArchive,
} from "../verify/verify-vote";
import { type CanceledVote, checkCanceled } from "./canceled";
import { checkOrder, spanOf, type VoteLogSpan } from "./check-order";
import { deskShares } from "./desk-shares";
import { AgendaItemCheck } from "./item";
import { checkAgainstJournal } from "./journal";
import { checkJournalAuthors } from "./journal-authority";
import { checkLoggedRecords, type RecordFields } from "./logged";
import { type Correction, checkCorrection, isCorrection } from "./notices";
import { markOtherRegisters } from "./register";
import { checkTerms, termsOf } from "./terms";

/** A meeting as it was read from an archive. */
export interface VerifiedMeeting extends SignedArchive {
  id: string;
  title: string;
  /** The log entries of the meeting and of each vote, by the id of the meeting or vote. */
  entries: Map<string, Entries>;
  /** The latest notice. */
  notice: RecordFields;
  corrections: Correction[];
  /** `number` is null if the item is not in the notice. `statement` is null if any check has failed. */
  votes: (MeetingVote & { number: number | null; statement: Statement | null })[];
  /** When each vote opened and ended in the log, by its id. */
  spans: Map<string, VoteLogSpan>;
  /** Whether the officers were changed after they were first named. */
  hasOtherOfficers: boolean;
  canceled: CanceledVote[];
  /** The titles of the notice's items that have no result. */
  undecided: string[];
  /** The archive's files that no check has read. */
  others: string[];
}

type OnProgress = (part: number) => void;

interface RunOptions {
  onProgress: OnProgress;
  isQuick: boolean;
}

/** The kinds of records, besides corrections, that may stand between the notice and the minutes. */
const INNER_RECORDS: unknown[] = ["OFFICERS", "OPENED", "AMENDED"];

/**
 * Runs the checks that need only the archive.
 *
 * @param isQuick as for {@link verifyArchive}
 */
export async function verifyMeeting(
  archive: Archive,
  onProgress: OnProgress,
  isQuick = false,
): Promise<Verification<VerifiedMeeting>> {
  const findings = new Findings();
  const read = await checkMeeting(archive, findings, { onProgress, isQuick }).catch(() => null);
  findings.require(read !== null, "unreadable");
  return { findings, read, anchor: null };
}

/** Checks that the public log of the platform that serves this page has the meeting and each of its votes. */
export async function withMeetingLog(
  verified: Verification<VerifiedMeeting>,
  onProgress: OnProgress,
): Promise<Verification<VerifiedMeeting>> {
  const { findings, read } = verified;
  if (!read?.signer) {
    return verified;
  }
  const searchedWholeLog: boolean[] = [];
  for (const [id, entries] of read.entries) {
    searchedWholeLog.push(
      await searchLog(id, { ...read, entries }, findings, (part) =>
        onProgress((searchedWholeLog.length + part) / read.entries.size),
      ),
    );
  }
  return { findings, read, anchor: searchedWholeLog.includes(false) ? "part-of-log" : "log" };
}

async function checkMeeting(archive: Archive, findings: Findings, run: RunOptions): Promise<VerifiedMeeting | null> {
  const { format, meetingId: id } = parseWithSchema("meeting", await archive.text("meeting.json"), findings);
  if (format !== 4) {
    return null;
  }
  const signed = await checkArchiveSignature(archive, findings);
  const entries = await checkEntries(archive, id, signed.checkpoint, findings);
  const logged = await checkLoggedRecords(archive, id, entries, findings);
  const records = logged.map(({ fields }) => fields);
  const [first = {}, minutes = {}] = [records[0], records.at(-1)];
  const notice = records.filter(isCorrection).at(-1) ?? first;
  const meeting: VerifiedMeeting = {
    ...signed,
    id,
    title: String(notice.title ?? ""),
    entries: new Map([[id, entries]]),
    notice,
    corrections: [],
    votes: [],
    spans: new Map(),
    hasOtherOfficers: records.filter(({ kind }) => kind === "OFFICERS").length > 1,
    canceled: [],
    undecided: [],
    others: [...archive.others],
  };
  const hasValidOrder =
    first.kind === "NOTICE" &&
    !isCorrection(first) &&
    minutes.kind === "MINUTES" &&
    records.slice(1, -1).every((record) => INNER_RECORDS.includes(record.kind) || isCorrection(record));
  if (findings.require(hasValidOrder, "entries")) {
    findings.require((await sha256Hex(await archive.text("journal.jsonl"))) === minutes.journalHash, "minutes");
    findings.require((await sha256Hex(await archive.text("notes.json"))) === minutes.notesHash, "minutes");
    await replayRecords(archive, records, meeting, findings, run);
    checkOrder(logged, entries, meeting.spans, findings);
    findings.require(
      archive.votes.every((voteId) => voteId !== id && meeting.entries.has(voteId)),
      "votes",
    );
    if (archive.has("readme.html")) {
      const decided = meeting.votes.map(({ shown }) => shown);
      findings.require((await archive.text("readme.html")) === pageOfMeeting(meeting.title, decided), "page");
    }
  }
  return meeting;
}

/** Replays corrections, amendments and votes in their order, and checks each against the terms then in force. */
async function replayRecords(
  archive: Archive,
  records: readonly RecordFields[],
  meeting: VerifiedMeeting,
  findings: Findings,
  { onProgress, isQuick }: RunOptions,
): Promise<void> {
  const terms = termsOf(records);
  let items = agendaOf(terms.notice, findings);
  let notice = terms.notice;
  const journal = (await archive.allLines("journal.jsonl")).map((line) => parseWithSchema("journal", line, findings));
  const notices = records.filter(({ kind }) => kind === "NOTICE");
  checkJournalAuthors(journal, notices, terms.officers, findings);
  const steps = records.filter(
    (record) => record.kind === "AMENDED" || record.kind === "OPENED" || isCorrection(record),
  );
  for (const [done, step] of steps.entries()) {
    if (isCorrection(step)) {
      meeting.corrections.push(checkCorrection(notice, step, findings));
      notice = step;
      // Unless the meeting is postal, corrections come before any decision, so the agenda can be rebuilt.
      items = step.form === "POSTAL" ? items : agendaOf(step, findings);
      continue;
    }
    const item = items.get(step.itemId) ?? new AgendaItemCheck(null, findings);
    items.set(step.itemId, item);
    const inForce = termsOf(records, records.indexOf(step));
    if (step.kind === "AMENDED") {
      item.amended(step, inForce.chairs[0]);
      continue;
    }
    const vote = await checkVote(archive, String(step.voteId), meeting, findings, {
      onProgress: (part) => onProgress((done + part) / steps.length),
      isQuick,
    });
    if (vote === null) {
      item.canceled();
    } else {
      meeting.votes.push({ ...vote, number: item.number, statement: null });
      checkTerms(vote, !item.isDecided, inForce, findings);
      await item.voted(step, vote);
      checkAgainstJournal(vote, journal, terms.notice.form === "POSTAL", findings);
    }
  }
  markOtherRegisters(meeting.votes);
  meeting.undecided = [...items.values()].flatMap((item) => item.finish());
  for (const vote of findings.wrong.size === 0 ? meeting.votes : []) {
    vote.statement = statementInMeeting(vote, deskShares(vote, journal));
  }
}

function agendaOf(notice: RecordFields, findings: Findings): Map<unknown, AgendaItemCheck> {
  const agenda = notice.items as RecordFields[];
  const items = new Map(agenda.map((item, i) => [item.itemId, new AgendaItemCheck(item, findings, i + 1)]));
  findings.require(items.size === agenda.length, "notice");
  return items;
}

/** Verifies the nested archive of one vote. Returns null if it was canceled, is missing, or is not this meeting's. */
async function checkVote(
  archive: Archive,
  id: string,
  meeting: VerifiedMeeting,
  findings: Findings,
  { onProgress, isQuick }: RunOptions,
): Promise<MeetingVote | null> {
  if (!findings.require(!meeting.entries.has(id) && archive.votes.includes(id), "votes", id)) {
    return null;
  }
  const zip = new Blob([await archive.bytes(`${id}.zip`)]);
  const nested = await Archive.open(zip);
  const entries = await checkEntries(nested, id, meeting.checkpoint, findings);
  meeting.entries.set(id, entries);
  meeting.others.push(...nested.others);
  if (!nested.has("vote.json")) {
    const records = await checkLoggedRecords(nested, id, entries, findings);
    meeting.canceled.push(checkCanceled(nested, records, { id, meetingId: meeting.id }, findings));
    meeting.spans.set(id, spanOf(records, entries, "CANCELED"));
    return null;
  }
  const verified = await verifyArchive(zip, await readVote(zip), onProgress, findings, isQuick);
  const vote = verified.read?.ofMeeting ?? null;
  const belongsToMeeting = vote?.shown.id === id && vote.records.first("PUBLISHED").meetingId === meeting.id;
  if (belongsToMeeting) {
    const { result } = vote.shown;
    const isEmpty = decidesNothing(result) && meeting.notice.form !== "POSTAL";
    meeting.spans.set(id, spanOf(vote.records.all, entries, isEmpty ? "EMPTY" : result.sealed ? "SEALED" : "DECIDED"));
  }
  return findings.require(belongsToMeeting, "votes", id) ? vote : null;
}
