// The start and the end of a draft's vote, as the form holds them.

import type { Schemas } from "../../../api/types";
import { messages } from "../../../i18n/messages";
import { errorIf } from "../validation";
import { endAfter } from "./duration";
import { fromZonedInput, toInstant, toZonedInput } from "./time-zone";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

/** Times are in the space's time zone. */
export interface VotingTimes {
  /** Empty if the vote opens when it is published. */
  start: string;
  /** The duration in seconds; null if the vote has the fixed `end` instead. */
  length: number | null;
  end: string;
}

export function timesOf({ startsAt, endsAt }: Schemas["Proposal"], length: number | null, zone: string): VotingTimes {
  return {
    start: startsAt ? toZonedInput(new Date(startsAt), zone) : "",
    length,
    end: toZonedInput(new Date(endsAt), zone),
  };
}

/** When the vote opens and closes if it is published now. */
export function votingPeriodOf({ start, length, end }: VotingTimes, zone: string, now = new Date()) {
  const startsAt = start ? fromZonedInput(start, zone) : null;
  const endsAt = length === null ? fromZonedInput(end, zone) : endAfter(length, startsAt ?? now);
  return { startsAt: startsAt && toInstant(startsAt), endsAt: toInstant(endsAt) };
}

export function validateTimes(times: VotingTimes, zone: string, now = new Date()) {
  // Browsers let people type years of up to six digits.
  const isTime = (typed: string) => /^[1-9]\d{3}-/.test(typed);
  const unreadable =
    errorIf(times.start !== "" && !isTime(times.start), "startsAt", text("flaw.time")) ??
    errorIf(times.length === null && !isTime(times.end), "endsAt", text("flaw.time"));
  if (unreadable) {
    return unreadable;
  }
  const { startsAt, endsAt } = votingPeriodOf(times, zone, now);
  const opens = startsAt ? Date.parse(startsAt) : now.getTime();
  return (
    errorIf(opens < now.getTime(), "startsAt", text("rule.future")) ??
    errorIf(
      times.length === null && Date.parse(endsAt) - opens < 60_000,
      "endsAt",
      text(startsAt ? "flaw.end" : "rule.future"),
    )
  );
}
