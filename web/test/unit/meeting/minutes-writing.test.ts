// Tests what the page of the minutes sends, and what it lists before a meeting is ended.
import { beforeAll, expect, it } from "vitest";
import { loadMessages } from "../../../src/i18n/messages";
import { afterSaving, notesRequest, unsavedEdits } from "../../../src/pages/meeting/minutes/notes/notes-edits";
import { unfinishedBusiness } from "../../../src/pages/meeting/minutes/notes/unfinished-business";
import { exampleMeeting } from "../../mock/meeting-example.mjs";

const meeting = { ...exampleMeeting(), notes: "Stored" };
const [welcome, accounts] = meeting.items;
const [vote] = accounts.votes;
const NO_ENTRIES = { proxies: [], corrections: [] };

beforeAll(() => loadMessages(["meeting-minutes"], "en"));

it("sends only changed texts, each with the text that it replaces", () => {
  const draft = {
    notes: { typed: "Mine", read: "Older" },
    [`items.${welcome.id}`]: { typed: "", read: "" },
    [`declarations.${vote.proposalId}`]: "From an earlier release",
  };

  expect(notesRequest(unsavedEdits(draft, meeting))).toEqual({
    notes: "Mine",
    items: {},
    declarations: { [vote.proposalId]: "From an earlier release" },
    replaces: { notes: "Older", items: {}, declarations: { [vote.proposalId]: "" } },
  });
});

it("keeps what was typed during a request, and does not take the own saved text for another's", () => {
  const sent = { notes: { typed: "Stored ", read: "" } };

  expect(afterSaving(sent, sent, meeting)).toEqual({});
  expect(afterSaving({ notes: { typed: "Stored too", read: "" } }, sent, meeting)).toEqual({
    notes: { typed: "Stored too", read: "Stored" },
  });
});

it.each([
  [[], "CLOSED", ["not decided"]],
  [[{ outcome: "CANCELED" }], "CANCELED", ["not decided"]],
  [[{ outcome: "DEFEATED", noBallots: true }], "CLOSED", ["not decided"]],
  [[{ outcome: "NO_QUORUM" }], "CLOSED", ["not decided"]],
  [[{ outcome: "DEFEATED" }, { outcome: "CANCELED" }], "CANCELED", []],
  [[{ outcome: "DEFEATED", secondRound: {} }, { outcome: "CANCELED" }], "CANCELED", ["a second round is due"]],
  [[{ outcome: "DEFEATED", secondRound: {} }, { outcome: "SUCCEEDED" }], "CLOSED", []],
  [[{}], "ACTIVE", ["a vote is still open"]],
  [[{}], "PAPER", ["the tellers’ sheet is not confirmed"]],
  [[{}], "TALLYING", ["a vote has no result yet"]],
])("lists what an item with the votes %j in the phase %s lacks", (votes, phase, wanted) => {
  const items = [welcome, { ...accounts, votes: votes.map((one) => ({ ...vote, ...one })) }];

  expect(unfinishedBusiness({ ...meeting, items }, { votes: [{ itemId: accounts.id, phase }] }, NO_ENTRIES)).toEqual(
    wanted.map((what) => `Item 2: Approve the accounts – ${what}`),
  );
});

it("lists the amendments and the entries at the desk that wait", () => {
  const desk = { proxies: [{ confirmed: true }, { confirmed: false }], corrections: [{}] };

  expect(unfinishedBusiness(meeting, null, desk)).toEqual(
    expect.arrayContaining([
      "Item 3: Set the fee – amendments that wait for a decision: 1",
      "Entries at the desk that wait for a second officer: 2",
    ]),
  );
});
