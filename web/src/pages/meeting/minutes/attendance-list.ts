// Words the journal of a meeting: who was in, and whose proxy was with whom, from when until when.
import type { Schemas } from "../../../api/types";
import { formatClock, formatDate, formatTime } from "../../../i18n/dates";
import { language } from "../../../i18n/language";
import { messages } from "../../../i18n/messages";
import { formatAmount } from "../../../i18n/weights";
import { type Block, tables } from "../../minutes/blocks";
import type { MeetingRecords } from "./records";

const text = messages<typeof import("../../../i18n/meeting-minutes.en.json")>("meeting-minutes");
const shared = messages<typeof import("../../../i18n/minutes.en.json")>("minutes");

/** A longer list continues in a further table, which may go into a further file. */
const ROWS_PER_TABLE = 500;

type Line = Schemas["FloorJournalLine"];

/** A stay or a proxy. */
interface Period {
  from: Line;
  until?: Line;
}

const timeOf = ({ heldAt, at }: Line) => new Date(heldAt ?? at);

/** The periods of each member. As in the count, lines take effect when they were held, and checking in ends a proxy. */
function periodsOf(journal: readonly Line[]): Map<string, Period[]> {
  const all = new Map<string, Period[]>();
  for (const line of [...journal].sort((one, other) => +timeOf(one) - +timeOf(other))) {
    const own = all.get(line.memberId) ?? [];
    const running = (kind: Line["kind"]) => own.find(({ from, until }) => from.kind === kind && !until);
    const ended = running(line.kind === "OUT" ? "IN" : "PROXY");
    if (ended) {
      ended.until = line;
    }
    if (line.kind === "PROXY" || (line.kind === "IN" && !running("IN"))) {
      all.set(line.memberId, [...own, { from: line }]);
    }
  }
  return all;
}

export function attendanceList(records: MeetingRecords): Block[] {
  const { meeting, record, journal, nameOf, withWeights } = records;
  const periods = periodsOf(journal);
  const weights = new Map(record.attendees.map(({ memberId, weight }) => [memberId, formatAmount(weight, record)]));
  const isPostal = meeting.details.form === "POSTAL";
  const during = (id: string, kind: Line["kind"]) =>
    (periods.get(id) ?? [])
      .filter(({ from }) => from.kind === kind)
      .map((period) => describe(period, records))
      .join(" · ");
  const { compare } = new Intl.Collator(language());
  const head = [shared("name"), text("present"), text("proxy"), record.weightUnit ?? shared("weight")];
  const rows = [...new Set([...periods.keys(), ...(isPostal ? weights.keys() : [])])]
    .sort((one, other) => compare(nameOf(one), nameOf(other)))
    .map((id) => [nameOf(id), during(id, "IN"), during(id, "PROXY"), (withWeights && weights.get(id)) || ""]);
  const isUsed = head.map((_, column) => rows.some((row) => row[column]));
  const blocks: Block[] =
    rows.length > 0 ? [{ type: "SECTION", text: isPostal ? shared("attendance") : text("attendance") }] : [];
  while (rows.length > 0) {
    blocks.push(
      ...tables([head, ...rows.splice(0, ROWS_PER_TABLE)].map((row) => row.filter((_, column) => isUsed[column]))),
    );
  }
  return blocks;
}

function describe(
  { from, until }: Period,
  { meeting, context: { zone }, nameOf, withWeights }: MeetingRecords,
): string {
  const day = formatDate(new Date(meeting.details.startsAt), zone);
  const time = (line: Line) => (formatDate(timeOf(line), zone) === day ? formatClock : formatTime)(timeOf(line), zone);
  const span = until ? text("span", { from: time(from), until: time(until) }) : text("span.open", { from: time(from) });
  const whole = from.holderId && withWeights ? text("span.holder", { name: nameOf(from.holderId), span }) : span;
  return from.heldAt || until?.heldAt ? `${whole} (${shared("afterwards")})` : whole;
}
