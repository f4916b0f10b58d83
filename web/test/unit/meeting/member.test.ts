// Tests what a phone derives from the agenda and the floor, and when it must ask the server.
import { beforeEach, describe, expect, it } from "vitest";
import { loadMessages } from "../../../src/i18n/messages";
import { baseTextOf, lacksTexts, proposalOf } from "../../../src/pages/meeting/core/subjects";
import { proxySentences } from "../../../src/pages/meeting/member/proxies";
import { obstacleOf, unseenLine } from "../../../src/pages/meeting/member/seat";
import { exampleFloor, exampleMeeting, exampleSeat, textOf, voteOf, votingOf } from "../../mock/meeting-example.mjs";

let [meeting, fee, board] = [];
beforeEach(() => {
  meeting = exampleMeeting();
  [, , fee, board] = meeting.items;
});

function opened(item, more = {}) {
  const floor = exampleFloor();
  const vote = { ...floor.vote, proposalId: "new", itemId: item.id, textHash: item.text.hash, ...more };
  return { ...floor, version: floor.version + 1, vote };
}

describe("a vote that opens", () => {
  it.each(["FIRST", "AGAIN"])("as %s has its ballot without a request", (kind) => {
    const floor = opened(fee, { kind });

    expect(lacksTexts(meeting, floor)).toBe(false);
    expect(proposalOf(meeting, floor.vote)).toMatchObject({ id: "new", number: 3, body: "The fee is 60 a year." });
  });

  it("learns from the floor of a candidate who withdraws", () => {
    expect(proposalOf(meeting, opened(board, { withdrawn: [2] }).vote).withdrawn).toEqual([2]);
  });

  it("never has the ballot of another text", () => {
    const floor = opened(fee, { textHash: fee.amendments[0].text.hash });

    expect(proposalOf(meeting, floor.vote)).toBeNull();
    expect(lacksTexts(meeting, floor)).toBe(true);
  });

  it("on an amendment of an election is for or against", () => {
    const text = textOf(board.text.title, "", [...board.text.choices, "Dana"]);
    board.amendments.push({ ...fee.amendments[0], id: "dana", text });
    const { vote } = opened(board, { amendmentId: "dana", textHash: text.hash });

    expect(proposalOf(meeting, vote)).toMatchObject({ system: "basic", choices: ["For", "Against", "Abstain"] });
  });

  it("as a second round, and its repetition, has that round's rules even if the candidates are the same", () => {
    const secondRound = { text: board.text, voting: votingOf("approval", { method: { seats: "1" } }) };
    const later = ["second", "repeated"].map((name) => voteOf(name, board.text, { kind: "SECOND_ROUND" }));
    const seats = () => later.map((one) => proposalOf(meeting, opened(board, one).vote)?.rules.method.seats);
    expect(seats()).toEqual([undefined, undefined]);

    board.votes.push(voteOf("board", board.text, { secondRound }), later[0]);

    expect(seats()).toEqual(["1", "1"]);
  });
});

it("marks a clashing amendment against the text that its mover saw", () => {
  const [adopted] = fee.amendments;
  const clashing = { ...adopted, state: "OUTDATED", text: textOf(fee.text.title, "The fee is 70 a year.") };
  const amended = { ...fee, original: fee.text, text: adopted.text, amendments: [adopted, clashing] };

  expect(baseTextOf(amended, clashing).body).toBe("The fee is 60 a year.");
});

it("asks for the member's state only if a line of the journal may concern them", () => {
  const floor = { journal: 500, marks: [3, 500] };

  expect([0, 1].map((mark) => unseenLine(floor, { mark, journal: 3 }))).toEqual([null, 500]);
});

it("tells a holder of their proxies without a vote or a list of members", async () => {
  await loadMessages(["meeting"], "en");
  const seat = exampleSeat();
  seat.holds.push({ id: "hana", name: "Hana", weight: "1", confirmed: false });

  expect(proxySentences(seat, {})).toEqual(["You also vote for Oscar (2).", "Proxies not confirmed yet: Hana."]);
});

it.each([
  ["a member in the hall", {}, null],
  ["an outsider with a proxy", { weight: "0" }, null],
  ["a guest", { weight: "0", holds: [] }, "no-vote"],
  ["an absent holder", { present: false }, "absent"],
  ["an excluded holder", { id: "ben" }, "excluded"],
])("decides on a ballot for %s", (_, seat, obstacle) => {
  expect(obstacleOf({ id: "ada", ...exampleSeat(), ...seat }, { excluded: ["ben"] })).toBe(obstacle);
});
