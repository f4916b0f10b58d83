// Computes how many days' notice a meeting had, and the minutes' sentence that it was duly called.
import { messages } from "../../../i18n/messages";
import { isVoidVote } from "../core/subject/subjects";
import type { Meeting } from "../core/types";

const text = messages<typeof import("../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

const DAY_MS = 86_400_000;
/** The usual notice period. The notice form warns below the same number of days. */
export const USUAL_NOTICE_DAYS = 21;

/** The notice and each correction, with the date that it announces (`due`) and the days of notice until then. */
export function sentNotices({ details, steps, noticedEndsAt, origin }: Meeting) {
  const sent = steps.filter(({ kind }) => kind === "NOTICE" || kind === "CORRECTED");
  const dueAfter = (i: number) => {
    const notice = sent[i + 1]?.correction?.before ?? { ...details, endsAt: noticedEndsAt ?? details.endsAt };
    return details.form === "POSTAL" ? notice.endsAt : notice.startsAt;
  };
  return (origin?.kind === "REHEARSAL" ? [] : sent).map((step, i) => ({
    step,
    due: dueAfter(i),
    days: Math.max(0, Math.floor((Date.parse(dueAfter(i)) - Date.parse(step.at)) / DAY_MS)),
    setsDate: i === 0 || Date.parse(dueAfter(i)) !== Date.parse(dueAfter(i - 1)),
  }));
}

/**
 * The default note "duly called", if date, place and agenda were announced in time; else empty. Also empty for finished
 * minutes, which show only the notes that were stored when an officer finished them.
 */
export function proposedNotes(meeting: Meeting): string {
  if (meeting.state === "FINISHED") {
    return "";
  }
  const last = sentNotices(meeting).findLast(
    ({ step, setsDate }) => setsDate || step.correction?.parts.some((part) => part !== "TITLE" && part !== "MESSAGE"),
  );
  const start = Date.parse(meeting.details.startsAt);
  const isEarly =
    meeting.details.form !== "POSTAL" &&
    meeting.items.some(({ votes }) => votes.some((vote) => !isVoidVote(vote) && Date.parse(vote.openedAt) < start));
  return last && last.days >= USUAL_NOTICE_DAYS && !isEarly ? text("called.duly") : "";
}
