// Tests what a phone derives from the agenda and the floor, and when it must ask the server.
import { beforeEach, describe, expect, it } from "vitest";
import { loadMessages } from "../../../src/i18n/messages";
import { giversIncludedIn } from "../../../src/pages/meeting/ballot/ballot-proxies";
import { isWeighted } from "../../../src/pages/meeting/ballot/weight-warning";
import { baseTextOf, lacksTexts, proposalOf } from "../../../src/pages/meeting/core/subject/subjects";
import { currentVoteTerms, noBallotReason, unseenJournalLine } from "../../../src/pages/meeting/member/meeting-member";
import { exclusionSentences, proxySentences } from "../../../src/pages/meeting/member/representation";
import { lacksVoteOutcomes } from "../../../src/pages/meeting/member/vote-outcomes";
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

  expect([0, 1].map((mark) => unseenJournalLine(floor, { mark, journal: 3 }))).toEqual([null, 500]);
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
  ["an outsider whose only giver is excluded", { weight: "0", holds: [{ id: "ben", confirmed: true }] }, "no-vote"],
  ["a guest", { weight: "0", holds: [] }, "no-vote"],
  ["an absent holder", { present: false }, "absent"],
  ["an excluded holder", { id: "ben" }, "excluded"],
])("decides on a ballot for %s", (_, seat, obstacle) => {
  expect(noBallotReason({ id: "ada", ...exampleSeat(), ...seat }, { excluded: ["ben"] })).toBe(obstacle);
});

describe("a member's page says who has their weight, or why it does not count", () => {
  const dieter = { id: "dieter", name: "Dieter", weight: "10", confirmed: true };
  const murat = { id: "murat", name: "Murat", weight: "1", confirmed: true };
  const holder = { ...exampleSeat(), id: "murat", holds: [dieter] };
  const giver = { ...exampleSeat(), id: "dieter", present: false, holds: [], proxy: murat };
  const said = (seat, terms) => [...exclusionSentences(seat, terms), ...proxySentences(seat, {}, terms)].join(" ");
  beforeEach(() => loadMessages(["meeting"], "en"));

  it.each([
    [{ excluded: [] }, "You also vote for Dieter (10).", "Murat has your proxy."],
    [{ excluded: [], rules: { oneMemberOneVote: true } }, "You also vote for Dieter.", "Murat has your proxy."],
    [
      { excluded: ["murat"] },
      "You are excluded from this vote. So the proxy of Dieter does not count here.",
      "Murat is excluded from this vote, so your proxy does not count here. You can vote on it yourself.",
    ],
    [
      { excluded: ["dieter"] },
      "Dieter is excluded from this vote, so that proxy does not count here.",
      "You are excluded from this vote.",
    ],
    [
      { excluded: [], rules: { delegation: { depth: "0" } } },
      "Proxies do not count in this vote.",
      "Proxies do not count in this vote.",
    ],
  ])("under %j", (terms, toHolder, toGiver) => {
    expect([said(holder, terms), said(giver, terms)]).toEqual([toHolder, toGiver]);
  });

  it.each([
    ["UNCONFIRMED", "is not confirmed yet"],
    ["HOLDER_NO_MEMBER", "no longer a member"],
    ["HOLDER_GAVE_PROXY", "Murat has given a proxy too"],
    ["HOLDER_NOT_IN", "once Murat is present"],
    ["HOLDER_LEFT", "has left"],
    ["GIVEN_DURING_VOTE", "from the next vote on"],
  ])("if the desk says %s", (cause, words) => {
    expect(said({ ...giver, uncounted: { cause } }, { excluded: [] })).toContain(words);
  });

  it("by the notice's exclusions before the vote opens, and by the vote's own after that", () => {
    const floor = { ...exampleFloor(), subjectId: fee.id, vote: null };
    fee.excluded = ["murat"];

    expect(currentVoteTerms(meeting, floor).excluded).toEqual(["murat"]);
    expect(currentVoteTerms(meeting, { ...floor, vote: opened(fee).vote }).excluded).toEqual([]);
  });

  it("by the proxies of the vote's opening, not by those of now", () => {
    const seat = { ...holder, holds: [dieter, { ...dieter, id: "late" }] };
    const received = ["dieter", "ended"].map((ownerId) => ({ ownerId, amount: "7" }));

    expect(giversIncludedIn({ voter: { received } }, seat, { excluded: [] })).toEqual({
      givers: [{ ...dieter, weight: "7" }],
      others: ["ended"],
    });
  });
});

it.each([
  ["all weigh 1", {}, "1", [], "3", false],
  ["the others weigh more", {}, "1", [], "6", true],
  ["the own weight is the mean", {}, "2", [], "6", true],
  ["each member has one vote", { oneMemberOneVote: true }, "2", [], "6", false],
  ["the ballot carries a proxy", { oneMemberOneVote: true }, "1", [{ confirmed: true }], "3", true],
])("knows whether totals can give a secret choice away if %s", (_, rules, weight, holds, totalWeight, warns) => {
  expect(isWeighted({ rules }, { weight, holds }, { totalWeight, members: 3 })).toBe(warns);
});

it.each([
  ["an election", () => board, "CLOSED", true],
  ["an election", () => board, "TALLYING", false],
  ["a motion", () => fee, "CLOSED", false],
  ["a motion", () => fee, "CANCELED", true],
])("asks for the agenda again only for winners and reasons: %s, %#", (_, item, phase, asks) => {
  const { vote, ...floor } = opened(item(), { phase });

  expect(lacksVoteOutcomes(meeting, { ...floor, votes: [vote] })).toBe(asks);
});
