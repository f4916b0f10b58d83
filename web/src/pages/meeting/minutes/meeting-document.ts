// Words the minutes of a whole meeting in the reader's language.
import type { Schemas } from "../../../api/types";
import { language } from "../../../i18n/language";
import { messages } from "../../../i18n/messages";
import { formatList, formatNumber } from "../../../i18n/numbers";
import { type Block, fitted, paragraphs, tables, together, volumes } from "../../minutes/blocks";
import { formatExact, headed, proof, ruleList, signatures } from "../../minutes/minutes-document";
import { attendanceList } from "./attendance-list";
import { agendaRow, commonRules, itemBlocks } from "./item-blocks";
import type { MeetingRecords } from "./records";

const text = messages<typeof import("../../../i18n/meeting-minutes.en.json")>("meeting-minutes");
const shared = messages<typeof import("../../../i18n/minutes.en.json")>("minutes");

const DAY = 86_400_000;

export function meetingDocuments(records: MeetingRecords): Schemas["PdfDocument"][] {
  const { meeting, record } = records;
  const title = text(record.minutes ? "document" : "document.draft", { title: meeting.details.title });
  const parts = volumes([
    ...circumstances(records),
    ...proofOfNotice(records),
    ...headed(
      text("agenda"),
      tables([
        [text("agenda.item"), text("result")],
        ...meeting.items.map((item, i) => agendaRow(item, i + 1, records)),
      ]),
    ),
    ...ruleList(text("rules"), commonRules(records.votes)),
    ...headed(text("notes"), paragraphs(meeting.notes)),
    ...attendanceList(records),
    ...meeting.items.flatMap((item, i) => itemBlocks(item, i + 1, records)),
    ...closing(records),
  ]);
  return parts.map((blocks, i) => ({
    title: parts.length > 1 ? `${title} (${formatNumber(i + 1)}/${formatNumber(parts.length)})` : title,
    language: language(),
    blocks,
  }));
}

/** Leaves out the facts that do not apply. An empty value becomes a line to write on. */
function facts(rows: (string | false | null | undefined)[][]): Block {
  return { type: "FACTS", rows: fitted(rows.filter((row): row is string[] => typeof row[1] === "string")) };
}

function circumstances({ meeting: { details, steps, noticedEndsAt }, context, nameOf }: MeetingRecords): Block[] {
  const time = (at: string | null | undefined) => at && formatExact(new Date(at), context.zone);
  const isPostal = details.form === "POSTAL";
  const officers = steps.flatMap(({ kind, at, officers: named }) =>
    named
      ? [
          [text("officers.changed"), kind === "OFFICERS" && time(at)],
          [shared("sign.chair"), nameOf(named.chairId)],
          [shared("sign.secretary"), nameOf(named.secretaryId)],
          [text("tellers"), formatList(named.tellerIds.map(nameOf)) || null],
        ]
      : [],
  );
  return [
    { type: "EMPHASIS", text: context.spaceName },
    facts([
      [text("form"), text(`form.${details.form}`)],
      [shared("place"), details.place],
      [text("start"), time(details.startsAt)],
      [text("ended.noticed"), isPostal && noticedEndsAt !== details.endsAt && time(noticedEndsAt)],
      [text("ended"), time(isPostal ? details.endsAt : steps.find(({ kind }) => kind === "ENDED")?.at)],
      ...officers,
    ]),
  ];
}

function proofOfNotice({ meeting: { details, steps }, delivery, codes, context: { zone } }: MeetingRecords): Block[] {
  const { sent, recipients, lastSentAt } = delivery;
  const at = new Date(steps.find(({ kind }) => kind === "NOTICE")?.at ?? details.startsAt);
  const due = Date.parse(details.form === "POSTAL" ? details.endsAt : details.startsAt);
  return headed(text("notice"), [
    facts([
      [text("notice.at"), formatExact(at, zone)],
      [text("notice.days"), formatNumber(Math.max(0, Math.floor((due - at.getTime()) / DAY)))],
      [text("notice.mailed"), text("of", { number: sent, all: recipients })],
      [text("notice.last"), lastSentAt && formatExact(new Date(lastSentAt), zone)],
      [text("notice.codes"), codes.members > 0 && text("notice.codes.counts", { ...codes })],
      [text("notice.posted", { number: recipients - sent }), recipients > sent && ""],
    ]),
  ]);
}

/** A draft has neither a proof nor lines to sign. */
function closing({ meeting: { id, officers }, record: { minutes }, context, nameOf }: MeetingRecords): Block[] {
  if (!minutes) {
    return [];
  }
  const hashes = [
    [text("hash.journal"), minutes.journalHash],
    [text("hash.notes"), minutes.notesHash],
    [text("hash.record"), minutes.recordHash],
  ];
  return together([
    // The signatures share their page with the end of the last item.
    { type: "SECTION", text: text("closing"), keepWithPrevious: true },
    facts([
      [text("finished.at"), formatExact(new Date(minutes.finishedAt), context.zone)],
      [shared("made"), formatExact(context.now, context.zone)],
    ]),
    ...proof(hashes, `/verify?meeting=${id}`, context),
    ...paragraphs(text("sign.for")),
    signatures(nameOf(officers.chairId), nameOf(officers.secretaryId)),
  ]);
}
