// Verifies a meeting with its archive. `./dao verify` does the same: docs/formats/meeting.md.
import { sha256Hex } from "../../crypto/sha256";
import { Archive, parseJson } from "../verify/archive";
import { pageOfMeeting } from "../verify/archive-page";
import type { MeetingVote } from "../verify/attendance";
import { checkEntries, type Entries } from "../verify/entries";
import { Findings } from "../verify/findings";
import { searchLog } from "../verify/log-search";
import { checkSigned, readVote, type Signed, type Verification, verifyArchive } from "../verify/verify-vote";
import { Item } from "./item";
import { checkAgainstJournal, checkLines } from "./journal";
import { checkLogged, type Fields } from "./logged";
import { markOtherRegisters } from "./register";
import { checkTerms, termsOf } from "./terms";

/** A meeting as it was read from an archive. */
export interface VerifiedMeeting extends Signed {
  id: string;
  title: string;
  /** The entries of the meeting and of each vote, by their ids. */
  entries: Map<string, Entries>;
  /** Each with the number of its item, if the notice has that. */
  votes: (MeetingVote & { number: number | null })[];
  hasOtherOfficers: boolean;
  /** The titles of the canceled votes. */
  canceled: string[];
  /** The titles of the notice's items that have no result. */
  undecided: string[];
  /** The files that no check has read. */
  others: string[];
}

type OnProgress = (part: number) => void;

const STEPS: unknown[] = ["OFFICERS", "OPENED", "AMENDED"];

/** The checks that need only the archive. */
export async function verifyMeeting(archive: Archive, onProgress: OnProgress): Promise<Verification<VerifiedMeeting>> {
  const findings = new Findings();
  const read = await check(archive, findings, onProgress).catch(() => null);
  findings.require(read !== null, "unreadable");
  return { findings, read, anchor: null };
}

/** Ties the meeting and each of its votes to the log of the platform that serves this page. */
export async function withMeetingLog(
  verified: Verification<VerifiedMeeting>,
  onProgress: OnProgress,
): Promise<Verification<VerifiedMeeting>> {
  const { findings, read } = verified;
  if (!read?.signer) {
    return verified;
  }
  const areWhole: boolean[] = [];
  for (const [id, entries] of read.entries) {
    areWhole.push(
      await searchLog(id, { ...read, entries }, findings, (part) =>
        onProgress((areWhole.length + part) / read.entries.size),
      ),
    );
  }
  return { findings, read, anchor: areWhole.includes(false) ? "part-of-log" : "log" };
}

async function check(archive: Archive, findings: Findings, onProgress: OnProgress): Promise<VerifiedMeeting | null> {
  const { format, meetingId: id } = parseJson(await archive.text("meeting.json"));
  if (format !== 4 || id !== id.toLowerCase()) {
    return null;
  }
  const signed = await checkSigned(archive, findings);
  const entries = await checkEntries(archive, id, signed.checkpoint, findings);
  const records = await checkLogged(archive, id, entries, findings);
  const [notice = {}, minutes = {}] = [records[0], records.at(-1)];
  const read: VerifiedMeeting = {
    ...signed,
    id,
    title: String(notice.title ?? ""),
    entries: new Map([[id, entries]]),
    votes: [],
    hasOtherOfficers: records.filter(({ kind }) => kind === "OFFICERS").length > 1,
    canceled: [],
    undecided: [],
    others: [...archive.others],
  };
  const isWhole =
    notice.kind === "NOTICE" &&
    minutes.kind === "MINUTES" &&
    records.slice(1, -1).every(({ kind }) => STEPS.includes(kind));
  if (findings.require(isWhole, "entries")) {
    findings.require((await sha256Hex(await archive.text("journal.jsonl"))) === minutes.journalHash, "minutes");
    findings.require((await sha256Hex(await archive.text("notes.json"))) === minutes.notesHash, "minutes");
    await follow(archive, records, read, findings, onProgress);
    findings.require(
      archive.votes.every((voteId) => voteId !== id && read.entries.has(voteId)),
      "votes",
    );
    if (archive.has("readme.html")) {
      const decided = read.votes.map(({ shown }) => shown);
      findings.require((await archive.text("readme.html")) === pageOfMeeting(read.title, decided), "page");
    }
  }
  return read;
}

async function follow(
  archive: Archive,
  records: readonly Fields[],
  read: VerifiedMeeting,
  findings: Findings,
  onProgress: OnProgress,
): Promise<void> {
  const terms = termsOf(records);
  const agenda = terms.notice.items as Fields[];
  const items = new Map(agenda.map((item, i) => [item.itemId, new Item(item, findings, i + 1)]));
  findings.require(items.size === agenda.length, "notice");
  const journal = (await archive.allLines("journal.jsonl")).map(parseJson);
  checkLines(journal, terms.notice.form, terms.officers, findings);
  const steps = records.filter(({ kind }) => kind === "AMENDED" || kind === "OPENED");
  for (const [done, step] of steps.entries()) {
    const item = items.get(step.itemId) ?? new Item(null, findings);
    items.set(step.itemId, item);
    const inForce = termsOf(records, records.indexOf(step));
    if (step.kind === "AMENDED") {
      item.amended(step, inForce.chairs[0]);
      continue;
    }
    const vote = await checkVote(archive, String(step.voteId), read, findings, (part) =>
      onProgress((done + part) / steps.length),
    );
    if (vote) {
      read.votes.push({ ...vote, number: item.number });
      checkTerms(vote, item, inForce, findings);
      await item.voted(step, vote);
      checkAgainstJournal(vote, journal, terms.notice.form === "POSTAL", findings);
    }
  }
  markOtherRegisters(read.votes);
  read.undecided = [...items.values()].flatMap((item) => item.finish());
}

/** Null for a vote that was canceled, or cannot be compared with the meeting. */
async function checkVote(
  archive: Archive,
  id: string,
  read: VerifiedMeeting,
  findings: Findings,
  onProgress: OnProgress,
): Promise<MeetingVote | null> {
  if (!findings.require(!read.entries.has(id) && archive.votes.includes(id), "votes", id)) {
    return null;
  }
  const zip = new Blob([await archive.bytes(`${id}.zip`)]);
  const nested = await Archive.open(zip);
  const entries = await checkEntries(nested, id, read.checkpoint, findings);
  read.entries.set(id, entries);
  read.others.push(...nested.others);
  if (!nested.has("vote.json")) {
    const records = await checkLogged(nested, id, entries, findings);
    const kinds = records.map(({ kind }) => kind);
    const hasResult = kinds.includes("RESULT") || nested.has("result.json") || nested.has("readme.html");
    findings.require(kinds.lastIndexOf("PUBLISHED") === 0 && kinds.includes("CANCELED") && !hasResult, "votes", id);
    read.canceled.push(String(records[0]?.title));
    return null;
  }
  const verified = await verifyArchive(zip, await readVote(zip), onProgress, findings);
  const vote = verified.read?.ofMeeting ?? null;
  const isOurs = vote?.shown.id === id && vote.records.first("PUBLISHED").meetingId === read.id;
  return findings.require(isOurs, "votes", id) ? vote : null;
}
