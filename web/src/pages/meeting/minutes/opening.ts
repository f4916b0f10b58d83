// Words how a meeting was called and opened, and whether it had its quorum. It claims only what the records show.
import type { Schemas } from "../../../api/types";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { type Block, fitted, paragraphs } from "../../minutes/blocks";
import type { Meeting } from "../core/types";
import {
  clockOf,
  countedVotes,
  formatMoment,
  isDecisive,
  linesInForce,
  type MeetingRecords,
  openingOf,
  sentences,
} from "./records";

const text = messages<typeof import("../../../i18n/meeting-minutes.en.json")>("meeting-minutes");
const shared = messages<typeof import("../../../i18n/minutes.en.json")>("minutes");

const DAY = 86_400_000;
/** The form of the notice warns below the same number. */
const USUAL_DAYS = 21;

type Step = Schemas["MeetingStep"];

export function opening(records: MeetingRecords): Block[] {
  const { meeting, context } = records;
  const { officers, changes } = officersOf(records);
  const rows = [
    [text("form"), text(`form.${meeting.details.form}`)],
    [shared("place"), meeting.details.place],
    [shared("sign.chair"), records.nameOf(officers.chairId)],
    [shared("sign.secretary"), records.nameOf(officers.secretaryId)],
    [text("tellers"), formatList(officers.tellerIds.map(records.nameOf))],
  ];
  const time = formatMoment(openingOf(records), context.zone);
  const opened = sentences(
    text(meeting.details.form === "POSTAL" ? "opened.postal" : "opened", { time }),
    openingOf(records) !== meeting.details.startsAt && text("opened.early"),
  );
  return [
    { type: "EMPHASIS", text: context.spaceName },
    ...paragraphs(meeting.origin?.kind === "REHEARSAL" ? text("rehearsal") : ""),
    { type: "FACTS", rows: fitted(rows.filter((row): row is string[] => Boolean(row[1]))) },
    { type: "SECTION", text: text("opening") },
    ...[opened, ...notices(records), secondMeeting(records), quorum(records), ...changes, meeting.notes].flatMap(
      (line) => paragraphs(line),
    ),
  ];
}

/** The officers at the opening, and a line for each later change. */
function officersOf(records: MeetingRecords): { officers: Meeting["officers"]; changes: string[] } {
  const { meeting, nameOf } = records;
  const start = Date.parse(openingOf(records));
  const named = meeting.steps.flatMap(({ at, officers }) => (officers ? [{ at, officers }] : []));
  const first = Math.max(
    0,
    named.findLastIndex(({ at }) => Date.parse(at) <= start),
  );
  const clock = clockOf(records);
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

/** A line for the notice, and one for each correction. A new date has a period of its own. */
function notices({ meeting, context: { zone } }: MeetingRecords): string[] {
  const { details, steps, noticedEndsAt, origin } = meeting;
  const sent = steps.filter(({ kind }) => kind === "NOTICE" || kind === "CORRECTED");
  const isPostal = details.form === "POSTAL";
  const dueAfter = (i: number) => {
    const notice = sent[i + 1]?.correction?.before ?? { ...details, endsAt: noticedEndsAt ?? details.endsAt };
    return isPostal ? notice.endsAt : notice.startsAt;
  };
  const setsDate = (_: Step, i: number) => i === 0 || Date.parse(dueAfter(i)) !== Date.parse(dueAfter(i - 1));
  const lastDate = sent.findLastIndex(setsDate);
  return (origin?.kind === "REHEARSAL" ? [] : sent).map((step, i) => {
    const days = Math.max(0, Math.floor((Date.parse(dueAfter(i)) - Date.parse(step.at)) / DAY));
    const values = {
      date: formatDate(new Date(step.at), zone),
      time: formatMoment(dueAfter(i), zone),
      period: text("period", { count: days }),
    };
    const parts = formatList((step.correction?.parts ?? []).map((part) => text(`part.${part}`)));
    const isOnlyDate = step.correction?.parts.every((part) => part === "START" || part === "END");
    return sentences(
      i === 0 && text(isPostal ? "called.postal" : "called", values),
      i === 0 && details.convener && text("called.by", { name: details.convener.replace(/\.$/, "") }),
      i > 0 && setsDate(step, i) && text("postponed", values),
      i > 0 && !(isOnlyDate && setsDate(step, i)) && text("corrected", { ...values, parts }),
      i === lastDate && days < USUAL_DAYS && text("called.short", { days: USUAL_DAYS }),
      step.text && text("reason", { reason: step.text.replace(/\s+/g, " ") }),
    );
  });
}

function secondMeeting({ meeting: { origin }, firstMeetingAt, journal, context: { zone } }: MeetingRecords): string {
  const carried = linesInForce(journal).filter(({ carriedFrom }) => carriedFrom);
  return sentences(
    origin?.kind === "SECOND_MEETING" &&
      (firstMeetingAt ? text("second.after", { date: formatDate(new Date(firstMeetingAt), zone) }) : text("second")),
    carried.length > 0 && text("second.proxies", { number: carried.length }),
  );
}

/** Each vote has measured its own quorum. One without a ballot tells only of presence, and may be a mistake. */
function quorum(records: MeetingRecords): string {
  const all = countedVotes(records).map(({ number, decided }) => ({
    number,
    decided,
    bar: decided.result.result.quorum,
  }));
  const held = all.filter(({ decided }) => isDecisive(decided));
  const telling = held.length > 0 ? held : all.filter(({ bar }) => ["PRESENT", "PRESENT_WEIGHT"].includes(bar.base));
  const asked = telling.filter(({ bar }) => bar.base !== "AGAINST" && (bar.right !== "0" || bar.comparison === "GT"));
  const missed = asked.filter(({ bar }) => !bar.holds);
  if (asked.length === 0) {
    return text(telling.length === 0 ? "quorum.unknown" : "quorum.none");
  }
  if (missed.length > 0 && missed.length < telling.length) {
    return text("quorum.partly", { numbers: formatList([...new Set(missed.map(({ number }) => number))]) });
  }
  return text(missed.length === 0 ? "quorum.reached" : "quorum.missed");
}
