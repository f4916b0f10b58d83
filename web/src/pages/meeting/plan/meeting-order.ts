import type { Schemas } from "../../../api/types";

type Meeting = Schemas["MeetingSummary"];

/** Sorts meetings by the date that lists show: the next one first, then the past ones from the latest. */
export function sortMeetingsByDate(meetings: readonly Meeting[], now: number): Meeting[] {
  const dateOf = ({ form, startsAt, endsAt }: Meeting) => Date.parse(form === "POSTAL" ? endsAt : startsAt);
  const isAhead = ({ state, endsAt }: Meeting) =>
    (state === "DRAFT" || state === "NOTICED") && Date.parse(endsAt) > now;
  const sorted = [...meetings].sort((one, other) => dateOf(one) - dateOf(other));
  return [...sorted.filter(isAhead), ...sorted.filter((meeting) => !isAhead(meeting)).reverse()];
}
