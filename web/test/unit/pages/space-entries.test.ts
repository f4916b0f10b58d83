// The order of a space's votes and meetings.
import { expect, it } from "vitest";
import { sortMeetingsByDate } from "../../../src/pages/meeting/plan/meeting-order";
import { entriesOf } from "../../../src/pages/space/kind/entry-kinds";

const NOW = Date.UTC(2027, 2, 10);
const day = (days) => new Date(NOW + days * 86_400_000).toISOString();
const vote = (id, state, start, end, meetingId) => ({
  id,
  state,
  startsAt: day(start),
  endsAt: day(end),
  ...(meetingId && { meeting: { meetingId, meetingTitle: meetingId, form: "POSTAL", heldAt: null } }),
});
const meeting = (id, start, more) => ({
  id,
  state: "NOTICED",
  form: "HALL",
  startsAt: day(start),
  endsAt: day(start + 0.2),
  ...more,
});
const listed = (votes, meetings = []) => entriesOf(votes, meetings, NOW).map(({ section, id }) => `${section} ${id}`);

it("lists what is open by its end, what is upcoming by its start, and the past from the latest", () => {
  const votes = [
    vote("old", "DEFEATED", -9, -8),
    vote("late", "ACTIVE", -1, 9),
    vote("short", "PENDING", 3, 4),
    vote("recent", "COMPLETED", -20, -1),
    vote("long", "PENDING", 1, 30),
    vote("soon", "ACTIVE", -5, 1),
  ];

  expect(listed(votes, [meeting("next", 2), meeting("today", -0.1)]).join(", ")).toBe(
    "open today, open soon, open late, upcoming long, upcoming next, upcoming short, past recent, past old",
  );
});

it("makes one entry of a meeting, which is open while one of its votes is", () => {
  const votes = [
    vote("a", "CANCELED", -1, 5, "postal"),
    vote("b", "ACTIVE", -1, 5, "postal"),
    vote("c", "ACTIVE", -1, 5, "postal"),
    vote("d", "COMPLETED", -9, -8, "held"),
    vote("e", "DEFEATED", -9, -9, "held"),
  ];

  expect(listed(votes, [meeting("postal", -1, { endsAt: day(5) })])).toEqual(["open postal", "past held"]);
  expect(entriesOf(votes, [], NOW)[0].openVotes).toEqual(["b", "c"]);
});

it("leaves out drafts, rehearsals, and meetings that were called off or never held", () => {
  const others = [{ state: "DRAFT" }, { state: "CANCELED" }, { rehearsal: true }, { endsAt: day(-2) }];

  expect(
    listed(
      [],
      others.map((more, i) => meeting(`${i}`, 1, more)),
    ),
  ).toEqual([]);
});

it("lists a vote once if it has closed between two pages", () => {
  expect(listed([vote("a", "ACTIVE", -1, 0), vote("a", "TALLYING", -1, 0)])).toEqual(["past a"]);
});

it("puts the next meeting first on the tab of meetings", () => {
  const meetings = [meeting("d", -30), meeting("b", 40), meeting("c", -3), meeting("a", 2)];

  expect(sortMeetingsByDate(meetings, NOW).map(({ id }) => id)).toEqual(["a", "b", "c", "d"]);
});
