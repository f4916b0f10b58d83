// Tests the logic of the desk, the chair's console and the tellers' sheets.
import { describe, expect, it } from "vitest";
import { defaultExclusions, nextItem, votesToOpen } from "../../../src/pages/meeting/chair/order";
import { subjectOf } from "../../../src/pages/meeting/core/subject/subjects";
import { attendanceLookup, confirmableBy, newerDesk } from "../../../src/pages/meeting/desk/attendance-status";
import { createPeopleSearch, withDistinctNames } from "../../../src/pages/meeting/register/people-search";
import { paperVoteOf } from "../../../src/pages/meeting/sheet/paper-vote";
import {
  sheetRequest,
  sheetValuesOf,
  totalsOf,
  weightsWith,
  withAllOthers,
  withChoice,
} from "../../../src/pages/meeting/sheet/sheet-values";

describe("the desk", () => {
  const names = [
    "Johanna Groß",
    "Anna Müller",
    "Jörg Mueller",
    "Seán O’Neill",
    "أحمد علي",
    ...Array.from({ length: 5000 }, (_, i) => `Member ${i}`),
  ];
  const search = createPeopleSearch(names.map((name) => ({ id: name, name })));

  it.each([
    ["anna", ["Anna Müller", "Johanna Groß"]],
    ["Muller, A", ["Anna Müller"]],
    ["mueller", ["Anna Müller", "Jörg Mueller"]],
    ["Müller", ["Anna Müller", "Jörg Mueller"]],
    ["gross", ["Johanna Groß"]],
    ["o'neill sean", ["Seán O’Neill"]],
    ["احمد", ["أحمد علي"]],
    ["4999", ["Member 4999"]],
  ])("finds %s", (typed, found) => {
    expect(search(typed).map(({ name }) => name)).toEqual(found);
  });

  it("tells namesakes apart", () => {
    const people = [
      ["Jo", "jo"],
      ["Jo", "jo2"],
      ["Ada", "ada"],
    ].map(([name, handle]) => ({ id: handle, name, handle }));

    expect(withDistinctNames(people).map(({ name }) => name)).toEqual(["Jo (@jo)", "Jo (@jo2)", "Ada"]);
  });

  const proxy = (memberId, holderId, confirmed) => ({ memberId, holderId, confirmed, enteredBy: "cem" });
  const desk = {
    journal: 7,
    present: ["ada"],
    corrections: [],
    proxies: [proxy("gus", "ada", true), proxy("hana", "ada", false), proxy("ivo", "ben", true)],
  };

  it("counts no proxy that waits, or whose holder is absent", () => {
    const statusOf = attendanceLookup(desk);

    expect(["ada", "gus", "hana", "ivo"].map((id) => statusOf(id).presence)).toEqual([
      "present",
      "represented",
      "absent",
      "absent",
    ]);
    expect(statusOf("ada").holds).toEqual(["gus"]);
  });

  it("offers a proxy only to a second officer", () => {
    expect(confirmableBy("cem", desk)).toEqual([]);
    expect(confirmableBy("dora", desk)).toEqual([desk.proxies[1]]);
  });

  it("ignores an answer that was overtaken", () => {
    expect([6, 8].map((journal) => newerDesk(desk, { ...desk, journal }).journal)).toEqual([7, 8]);
  });
});

describe("the chair", () => {
  const item = (id, more = {}) => ({ id, text: { hash: "60" }, voting: {}, votes: [], amendments: [], ...more });
  const amended = (state, baseHash = "60") => ({ amendments: [item("50", { state, baseHash })] });
  const vote = (itemId, phase, amendmentId = null) => ({ proposalId: "v", itemId, amendmentId, phase });

  it.each([
    ["a motion", "fee", {}, [], ["FIRST"]],
    ["a heading", "fee", { voting: null }, [], []],
    ["a motion while another is open", "fee", {}, [vote("board", "ACTIVE")], []],
    ["a motion while the tellers count another", "fee", {}, [vote("board", "PAPER")], ["FIRST"]],
    ["a motion that waits for paper", "fee", {}, [vote("fee", "PAPER")], []],
    ["a motion whose vote was canceled", "fee", {}, [vote("fee", "CANCELED")], ["FIRST"]],
    ["a motion on which no one voted", "fee", {}, [{ ...vote("fee", "CLOSED"), noBallots: true }], ["FIRST"]],
    ["a motion whose repeat was canceled", "fee", {}, [vote("fee", "CLOSED"), vote("fee", "CANCELED")], ["AGAIN"]],
    [
      "an amendment after its item's vote was canceled",
      "50",
      amended("ADMITTED"),
      [vote("fee", "CANCELED")],
      ["FIRST"],
    ],
    ["a decided motion", "fee", {}, [vote("fee", "CLOSED")], ["AGAIN"]],
    [
      "a tie",
      "fee",
      { votes: [{ proposalId: "v", secondRound: {} }] },
      [vote("fee", "CLOSED")],
      ["SECOND_ROUND", "AGAIN"],
    ],
    ["a motion with a clashing amendment", "fee", amended("OUTDATED"), [], []],
    ["a motion whose amendment is not applied yet", "fee", amended("VOTING"), [vote("fee", "CLOSED", "50")], []],
    ["an amended motion", "fee", amended("ADOPTED"), [vote("fee", "CLOSED", "50")], ["FIRST"]],
    ["a proposed amendment", "50", amended("PROPOSED"), [], []],
    ["an admitted amendment", "50", amended("ADMITTED"), [], ["FIRST"]],
    ["a rejected amendment to an older text", "50", amended("REJECTED", "70"), [vote("fee", "CLOSED", "50")], []],
  ])("is offered the right votes on %s", (_, id, fee, votes, kinds) => {
    expect(votesToOpen(subjectOf({ items: [item("fee", fee)] }, id), { votes })).toEqual(kinds);
  });

  it("goes from an amendment back to its item", () => {
    const meeting = { items: [item("fee", amended("ADOPTED")), item("board")] };

    expect([null, "50", "fee", "board"].map((id) => nextItem(meeting, subjectOf(meeting, id))?.id)).toEqual([
      "fee",
      "fee",
      "board",
      undefined,
    ]);
  });

  it("keeps the exclusions of the item's latest vote", () => {
    const amendments = [{ votes: [{ openedAt: "2027-01-01T19:00:00Z", excluded: ["ben"] }] }];
    const votes = [{ openedAt: "2027-01-01T19:10:00Z", excluded: ["ada"] }];

    expect([defaultExclusions({ amendments, votes: [] }), defaultExclusions({ amendments, votes })]).toEqual([
      ["ben"],
      ["ada"],
    ]);
  });

  it.each([
    [[], ["cem"]],
    [[{ outcome: "CANCELED", excluded: [] }], ["cem"]],
    [[{ outcome: "CANCELED", excluded: ["ada"] }], ["ada"]],
    [[{ outcome: "DEFEATED", excluded: [] }], []],
  ])("after the votes %j, excludes %j of a notice that bars cem", (votes, expected) => {
    expect(defaultExclusions({ amendments: [], votes, excluded: ["cem"] })).toEqual(expected);
  });
});

describe("a sheet", () => {
  const voter = (voterId, weight, ownWeight = weight, holderId = null) => ({ voterId, weight, ownWeight, holderId });
  const sheet = {
    version: 3,
    urnOnly: false,
    urn: null,
    hands: false,
    rows: [],
    missing: [voter("ada", "7", "3"), voter("gus", "2", "2", "ada"), voter("finn", "2")],
  };
  const empty = sheetValuesOf(sheet, {});

  it("keeps the exceptions, and names the version that was edited", () => {
    const values = withChoice(withAllOthers(withChoice(empty, "gus", 2), sheet, 1), "finn", null);

    expect(sheetRequest(values, 3, {})).toEqual({
      version: 3,
      hands: false,
      rows: [
        { voterId: "ada", choice: 1 },
        { voterId: "gus", choice: 2 },
      ],
    });
  });

  it("has only the candidates of a second round", () => {
    const motion = (...choices) => ({
      text: { title: "Board", choices, hash: choices.join("") },
      voting: { system: "approval" },
    });
    const votes = [
      { proposalId: "1", kind: "FIRST", textHash: "XYZ", secondRound: motion("X", "Z") },
      { proposalId: "2", kind: "SECOND_ROUND", textHash: "XZ" },
    ];
    const meeting = { details: {}, items: [{ id: "board", ...motion("X", "Y", "Z"), amendments: [], votes }] };
    const choicesOf = (proposalId) =>
      paperVoteOf({ meeting, scale: {} }, { proposalId, itemId: "board" }, String)?.choices;

    expect(["1", "2", "3"].map(choicesOf)).toEqual([["X", "Y", "Z"], ["X", "Z"], undefined]);
  });

  it("counts a giver who takes part once", () => {
    expect([["ada"], ["ada", "gus"]].map((voters) => weightsWith(voters, sheet).get("ada"))).toEqual([7n, 5n]);
  });

  it("sends an urn without choices, in the smallest unit", () => {
    const values = { ...withChoice(empty, "ada", 1), isUrn: true, voters: ["ada"], totals: ["1,5", "٣"] };

    expect(sheetRequest(values, 3, { weightDecimals: 2 })).toEqual({
      version: 3,
      hands: false,
      rows: [{ voterId: "ada" }],
      urn: { totals: ["150", "300", "0"], blank: "0" },
    });
    expect(() => sheetRequest({ ...values, totals: ["1", "x"] }, 3, {})).toThrow("weight-form");
  });

  it("adds up without the rows that an own ballot beats", () => {
    const rows = [
      { choice: [1, 2], weight: "9007199254740993" },
      { choice: [2], weight: "2" },
      { choice: [1], weight: "2", setAside: true },
    ];

    expect(totalsOf({ rows }, 3)).toEqual([9007199254740993n, 9007199254740995n, 0n]);
  });
});
