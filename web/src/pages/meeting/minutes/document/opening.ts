// The first part of a meeting's minutes: officers, notices, opening time, and whether the quorum was met.
import { formatDate } from "../../../../i18n/dates";
import { messages } from "../../../../i18n/messages";
import { formatList } from "../../../../i18n/numbers";
import { type Block, paragraphs, splitLongCells } from "../../../minutes/blocks";
import type { Meeting } from "../../core/types";
import { proposedNotes, sentNotices, USUAL_NOTICE_DAYS } from "../notice-periods";
import {
  countedVotes,
  formatMoment,
  isDecisive,
  joinSentences,
  linesInForce,
  type MeetingRecords,
  openingTimeOf,
  timeFormatterOf,
} from "./records";

const text = messages<typeof import("../../../../i18n/meeting-minutes.en.json")>("meeting-minutes");
const shared = messages<typeof import("../../../../i18n/minutes.en.json")>("minutes");

export function openingBlocks(records: MeetingRecords): Block[] {
  const { meeting, context } = records;
  const { officers, changes } = officersOf(records);
  const rows = [
    [text("form"), text(`form.${meeting.details.form}`)],
    [shared("place"), meeting.details.place],
    [shared("sign.chair"), records.nameOf(officers.chairId)],
    [shared("sign.secretary"), records.nameOf(officers.secretaryId)],
    [text("tellers"), formatList(officers.tellerIds.map(records.nameOf))],
  ];
  const notes = meeting.notes || proposedNotes(meeting);
  const time = formatMoment(openingTimeOf(records), context.zone);
  const opened = joinSentences(
    text(meeting.details.form === "POSTAL" ? "opened.postal" : "opened", { time }),
    openingTimeOf(records) !== meeting.details.startsAt && text("opened.early"),
  );
  return [
    { type: "EMPHASIS", text: context.spaceName },
    ...paragraphs(meeting.origin?.kind === "REHEARSAL" ? text("rehearsal") : ""),
    ...paragraphs(meeting.steps.some(({ kind }) => kind === "ADDENDUM") ? text("addenda.see") : ""),
    { type: "FACTS", rows: splitLongCells(rows.filter((row): row is string[] => Boolean(row[1]))) },
    { type: "SECTION", text: text("opening") },
    ...[opened, ...notices(records), secondMeeting(records), quorum(records), ...changes, notes].flatMap((line) =>
      paragraphs(line),
    ),
  ];
}

/** The officers at the opening, and a line for each later change. */
function officersOf(records: MeetingRecords): { officers: Meeting["officers"]; changes: string[] } {
  const { meeting, nameOf } = records;
  const start = Date.parse(openingTimeOf(records));
  const named = meeting.steps.flatMap(({ at, officers }) => (officers ? [{ at, officers }] : []));
  const first = Math.max(
    0,
    named.findLastIndex(({ at }) => Date.parse(at) <= start),
  );
  const clock = timeFormatterOf(records);
  return {
    officers: named[first]?.officers ?? meeting.officers,
    changes: named.slice(first + 1).map(({ at, officers: { chairId, secretaryId, tellerIds } }) =>
      text("officers.changed", {
        time: clock(at),
        chair: nameOf(chairId),
        secretary: nameOf(secretaryId),
        tellers: formatList(tellerIds.map(nameOf)) || "–",
      }),
    ),
  };
}

/** A line for the notice, and one for each correction. */
function notices({ meeting, context: { zone } }: MeetingRecords): string[] {
  const { details } = meeting;
  const sent = sentNotices(meeting);
  const isPostal = details.form === "POSTAL";
  const lastDate = sent.findLastIndex(({ setsDate }) => setsDate);
  return sent.map(({ step, due, days, setsDate }, i) => {
    const values = {
      date: formatDate(new Date(step.at), zone),
      time: formatMoment(due, zone),
      period: text("period", { count: days }),
    };
    const parts = formatList((step.correction?.parts ?? []).map((part) => text(`part.${part}`)));
    const isOnlyDate = step.correction?.parts.every((part) => part === "START" || part === "END");
    return joinSentences(
      i === 0 && text(isPostal ? "called.postal" : "called", values),
      i === 0 && details.convener && text("called.by", { name: details.convener.replace(/\.$/, "") }),
      i > 0 && setsDate && text("postponed", values),
      i > 0 && !(isOnlyDate && setsDate) && text("corrected", { ...values, parts }),
      i === lastDate && days < USUAL_NOTICE_DAYS && text("called.short", { days: USUAL_NOTICE_DAYS }),
      step.text && text("reason", { reason: step.text.replace(/\s+/g, " ") }),
    );
  });
}

function secondMeeting({ meeting: { origin }, firstMeetingAt, journal, context: { zone } }: MeetingRecords): string {
  const carried = linesInForce(journal).filter(({ carriedFrom }) => carriedFrom);
  return joinSentences(
    origin?.kind === "SECOND_MEETING" &&
      (firstMeetingAt ? text("second.after", { date: formatDate(new Date(firstMeetingAt), zone) }) : text("second")),
    carried.length > 0 && text("second.proxies", { number: carried.length }),
  );
}

/**
 * Summarizes the quorums of all votes. Votes without ballots may be mistakes, so they are used only if there are no
 * others, and only for a quorum of presence.
 */
function quorum(records: MeetingRecords): string {
  const all = countedVotes(records).map(({ number, decided, isRepeated }) => ({
    isRepeated,
    number,
    decided,
    bar: decided.result.result.quorum,
  }));
  const decisive = all.filter(({ decided }) => isDecisive(decided));
  const relevant =
    decisive.length > 0 ? decisive : all.filter(({ bar }) => ["PRESENT", "PRESENT_WEIGHT"].includes(bar.base));
  const withQuorumRule = relevant.filter(
    ({ bar }) => bar.base !== "AGAINST" && (bar.right !== "0" || bar.comparison === "GT"),
  );
  const missed = withQuorumRule.filter(({ bar }) => !bar.holds);
  if (withQuorumRule.length === 0) {
    return text(relevant.length === 0 ? "quorum.unknown" : "quorum.none");
  }
  if (missed.length > 0 && missed.every(({ isRepeated }) => isRepeated)) {
    return text("quorum.repeated");
  }
  if (missed.length > 0 && missed.length < relevant.length) {
    return text("quorum.partly", { numbers: formatList([...new Set(missed.map(({ number }) => number))]) });
  }
  return text(missed.length === 0 ? "quorum.reached" : "quorum.missed");
}
