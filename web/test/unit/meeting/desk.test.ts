// Tests the order of the desk's list, its times, and which lines of an archive's journal hold.
import { describe, expect, it } from "vitest";
import { type JournalLine, shownLines } from "../../../src/audit/meeting/journal";
import { deskSearch } from "../../../src/pages/meeting/desk/desk-order";
import { acceptedTime, defaultBackdatedTime, isLongBeforeStart } from "../../../src/pages/meeting/desk/desk-times";

describe("the desk's list", () => {
  const people = [
    ["Anna Zander", "0142"],
    ["Bäcker, Zoe", "0421"],
    ["Uwe von Amsberg (@uwe)", null],
    ["Murat Yilmaz", "0042"],
    ["Anna Yilmaz", null],
  ].map(([name, number]) => ({ id: String(name), name: String(name), number: number ?? null }));
  const found = (typed: string) => deskSearch(people)(typed).map(({ name }) => name);

  it("is sorted by last name", () => {
    expect(found("")).toEqual(["Uwe von Amsberg (@uwe)", "Bäcker, Zoe", "Anna Yilmaz", "Murat Yilmaz", "Anna Zander"]);
  });

  it("finds a member number, and puts the exact one first", () => {
    expect(found("42")).toEqual(["Murat Yilmaz", "Bäcker, Zoe", "Anna Zander"]);
    expect(found("0142")).toEqual(["Anna Zander"]);
  });
});

describe("the desk's times", () => {
  const NOTICED = "2027-03-01T18:59:30.123456Z";
  const meeting = (startsAt: string, ...later: object[]) =>
    ({ details: { startsAt }, origin: null, steps: [{ kind: "NOTICE", at: NOTICED }, ...later] }) as never;
  const now = Date.parse("2027-03-01T20:00:00Z");

  it("presets the start, but no time before the notice or a postponement, or after now", () => {
    const postponed = { kind: "CORRECTED", at: "2027-03-01T19:30:00Z", correction: { parts: ["START"] } };

    expect(+defaultBackdatedTime(meeting("2027-03-01T19:10:00Z"), now)).toBe(Date.parse("2027-03-01T19:10:00Z"));
    expect(+defaultBackdatedTime(meeting("2027-03-01T18:00:00Z"), now)).toBe(Date.parse(NOTICED));
    expect(+defaultBackdatedTime(meeting("2027-03-01T19:10:00Z", postponed), now)).toBe(Date.parse(postponed.at));
    expect(+defaultBackdatedTime(meeting("2027-04-01T19:00:00Z"), now)).toBe(now);
  });

  it("sends the notice's own time for its minute, and leaves other times alone", () => {
    const sent = (typed: string) => acceptedTime(meeting("2027-03-01T19:00:00Z"), `2027-03-01T${typed}:00Z`);

    expect(["18:58", "18:59", "19:00"].map(sent)).toEqual(["2027-03-01T18:58:00Z", NOTICED, "2027-03-01T19:00:00Z"]);
  });

  it("takes the day before for a mistake, but not the hour before", () => {
    expect(isLongBeforeStart(meeting("2027-03-02T19:00:00Z"), now)).toBe(true);
    expect(isLongBeforeStart(meeting("2027-03-01T21:00:00Z"), now)).toBe(false);
  });
});

it("marks an archive's undone line and its undo as the API does", () => {
  const line = { kind: "IN", memberId: "gus" } as JournalLine;

  expect(shownLines([line, { ...line }, { ...line, undoes: 1 }]).map(({ undone }) => undone)).toEqual([
    true,
    false,
    true,
  ]);
});
