// Formats the period and sorts the contents of an auditor's link, for the auditor's page and the admin's preview.
import type { Schemas } from "../../../../api/types";
import { formatDate } from "../../../../i18n/dates";

/** The first and last day of a period, formatted. `until` is exclusive. */
export function daysOf({ from, until }: Schemas["AuditPeriod"], zone: string | null | undefined) {
  const day = (at: number) => formatDate(new Date(at), zone ?? undefined);
  return { first: day(Date.parse(from)), last: day(Date.parse(until) - 1) };
}

/** The meetings and the other votes, oldest first. */
export function itemsOf({ meetings, votes }: Schemas["Audit"]) {
  return [
    ...meetings.map(({ id, title, startsAt }) => ({ id, title, at: startsAt, isMeeting: true, canceled: false })),
    ...votes.map(({ id, title, endsAt, canceled }) => ({ id, title, at: endsAt, isMeeting: false, canceled })),
  ].sort((one, other) => Date.parse(one.at) - Date.parse(other.at));
}
