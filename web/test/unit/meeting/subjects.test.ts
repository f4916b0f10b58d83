// Tests how items are numbered, which of their votes count, and the order of the officers' pages.
import { describe, expect, it } from "vitest";
import { officerTabGroups } from "../../../src/pages/meeting/core/officer-tab-groups";
import {
  decidingVoteOn,
  isVoidVote,
  itemNumberOf,
  proposalOf,
  repeatOf,
  subjectOf,
  winnersOf,
} from "../../../src/pages/meeting/core/subject/subjects";

it("numbers an item as its notice does, or else by its position", () => {
  const items = [null, "2a", null].map((number, i) => ({ id: `${i}`, number, amendments: [{ id: `change ${i}` }] }));

  expect(items.map((item) => itemNumberOf({ items }, item))).toEqual(["1", "2a", "3"]);
  expect(subjectOf({ items }, "change 1")).toMatchObject({ number: "2a", position: 2 });
});

it.each([
  [{ outcome: "CANCELED", noBallots: false }, true],
  [{ outcome: null, phase: "CANCELED" }, true],
  [{ outcome: "DEFEATED", noBallots: true }, true],
  [{ outcome: "DEFEATED", noBallots: false }, false],
  [{ outcome: null, phase: "PAPER" }, false],
])("knows whether %o counts for nothing", (vote, expected) => {
  expect(isVoidVote(vote)).toBe(expected);
});

it("keeps a result whose repeat was canceled", () => {
  const [decided, canceled, open] = ["CLOSED", "CANCELED", "ACTIVE"].map((phase) => ({ itemId: "fee", phase }));
  const onAmendment = { ...decided, amendmentId: "50" };

  expect(decidingVoteOn("fee", { votes: [decided, canceled] })).toBe(decided);
  expect(decidingVoteOn("fee", { votes: [decided, open] })).toBe(open);
  expect(decidingVoteOn("fee", { votes: [onAmendment, canceled] })).toBe(canceled);
});

it.each([
  ["FIRST AGAIN", "1"],
  ["FIRST AGAIN AGAIN:CANCELED", "1"],
  ["FIRST AGAIN:CANCELED", undefined],
  ["FIRST SECOND_ROUND", undefined],
  ["SECOND_ROUND SECOND_ROUND", "1"],
])("finds the repeat of the first among %s", (all, expected) => {
  const votes = all.split(" ").map((one, i) => {
    const [kind, outcome = "DEFEATED"] = one.split(":");
    return { proposalId: `${i}`, kind, outcome };
  });

  expect(repeatOf("0", { votes })?.proposalId).toBe(expected);
});

it("names the winners of both rounds, and not those of a vote that was repeated", () => {
  const won = (kind, ...winners) => ({ kind, outcome: "SUCCEEDED", winners });
  const rounds = [won("FIRST", "X"), won("SECOND_ROUND", "Y"), won("SECOND_ROUND", "Z")];

  expect(winnersOf({ votes: [...rounds, { kind: "AGAIN", outcome: "CANCELED", winners: [] }] })).toEqual(["X", "Z"]);
  expect(winnersOf({ votes: [...rounds, won("AGAIN", "Y")] })).toEqual(["Y"]);
});

it("gives a vote by heads no unit, and its item's withdrawals", () => {
  const voting = { system: "approval", rules: { oneMemberOneVote: true } };
  const board = { id: "board", text: { choices: ["X", "Y"] }, voting, withdrawn: ["Y"], amendments: [], votes: [] };

  expect(proposalOf({ details: {}, weightUnit: "shares", items: [board] }, { itemId: "board" })).toMatchObject({
    weightUnit: null,
    withdrawn: [2],
  });
});

describe("the officers' tabs", () => {
  const stagesOf = (state, offices, floor = null) =>
    officerTabGroups({ meeting: { state, details: { form: "HALL", paper: true } }, floor, offices }, "member").map(
      ({ name, tabs }) => `${name}: ${tabs.map(({ page, waiting }) => page + (waiting || "")).join(" ")}`,
    );
  const chair = { isChair: true, isOfficer: true };

  it("follow the order of the work, and count what waits", () => {
    expect(stagesOf("NOTICED", chair, { waiting: 2, votes: [{ phase: "PAPER" }, { phase: "CLOSED" }] })).toEqual([
      "before: edit letters list",
      "during: desk2 chair member sheet1 screen",
      "after: minutes",
    ]);
  });

  it("leave out a stage that has no page", () => {
    expect(stagesOf("FINISHED", chair)).toEqual(["during: member", "after: minutes"]);
  });
});
