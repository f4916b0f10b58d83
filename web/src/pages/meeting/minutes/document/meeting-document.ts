// Builds the minutes of a whole meeting in the reader's language: the main text, then the annex.
import type { Schemas } from "../../../../api/types";
import { language } from "../../../../i18n/language";
import { messages } from "../../../../i18n/messages";
import { formatNumber } from "../../../../i18n/numbers";
import { type Block, keepTogether, paragraphs, splitIntoDocuments } from "../../../minutes/blocks";
import { signatures } from "../../../minutes/minutes-document";
import { annexBlocks } from "./annex";
import { attendanceList } from "./attendance-list";
import { itemBlocks } from "./item-blocks";
import { openingBlocks } from "./opening";
import { endOf, formatMoment, joinSentences, type MeetingRecords, timeFormatterOf } from "./records";

const text = messages<typeof import("../../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

export function meetingDocuments(records: MeetingRecords): Schemas["PdfDocument"][] {
  const { meeting, record } = records;
  const kind =
    meeting.origin?.kind === "REHEARSAL" ? "document.rehearsal" : record.minutes ? "document" : "document.draft";
  // The title is also at the foot of every page.
  const title = text(kind, { title: meeting.details.title });
  const closing = section(text("closing"), [
    ...closingBlocks(records),
    ...(kind === "document" ? linesToSign(records) : []),
  ]);
  const parts = splitIntoDocuments([
    ...openingBlocks(records),
    ...attendanceList(records),
    ...section(
      text("agenda"),
      meeting.items.flatMap((item) => itemBlocks(item, records)),
    ),
    // The signatures share their page with the end of the last item.
    ...closing.map((block) => ({ ...block, keepWithPrevious: true })),
    ...section(text("addenda"), addenda(records)),
    ...annexBlocks(records),
  ]);
  return parts.map((blocks, i) => ({
    title: parts.length > 1 ? `${title} (${formatNumber(i + 1)}/${formatNumber(parts.length)})` : title,
    language: language(),
    blocks,
  }));
}

function section(heading: string, [first, ...others]: readonly Block[]): Block[] {
  return first ? [...keepTogether([{ type: "SECTION", text: heading }, first]), ...others] : [];
}

function closingBlocks(records: MeetingRecords): Block[] {
  const { meeting, context } = records;
  const { details, steps, noticedEndsAt } = meeting;
  const clock = timeFormatterOf(records);
  const end = endOf(meeting);
  const resumptions = steps.flatMap(({ kind, at }, i) => {
    const ended = steps.slice(0, i).findLast((step) => step.kind === "ENDED");
    return kind === "RESUMED" && ended ? [text("resumed", { ended: clock(ended.at), time: clock(at) })] : [];
  });
  const isExtended = noticedEndsAt && Date.parse(noticedEndsAt) !== Date.parse(details.endsAt);
  const lines =
    details.form === "POSTAL"
      ? [
          joinSentences(
            isExtended && text("extended", { time: formatMoment(noticedEndsAt, context.zone) }),
            end && text("closed.postal", { time: formatMoment(details.endsAt, context.zone) }),
          ),
        ]
      : [...resumptions, end ? text("closed", { time: clock(end) }) : ""];
  return lines.flatMap((line) => paragraphs(line));
}

function linesToSign({ meeting: { officers }, nameOf }: MeetingRecords): Block[] {
  const lines = signatures(nameOf(officers.chairId), nameOf(officers.secretaryId));
  return [...paragraphs(text("sign.for")), { ...lines, rows: [...(lines.rows ?? []), [text("sign.board")]] }];
}

function addenda({ meeting, nameOf, context }: MeetingRecords): Block[] {
  return meeting.steps
    .filter(({ kind }) => kind === "ADDENDUM")
    .flatMap(({ by, at, text: words }) => [
      ...paragraphs(
        text("addendum.by", { name: nameOf(by ?? ""), time: formatMoment(at, context.zone) }),
        "SUBHEADING",
      ),
      ...paragraphs(words ?? ""),
    ]);
}
