// Tests what officers are asked: nothing on the ordinary way, and otherwise what is missing.
import { describe, expect, it } from "vitest";
import { forecastVote } from "../../../src/pages/meeting/chair/vote-forecast";
import {
  closingWarnings,
  openingWarnings,
  secrecyRemedy,
  suggestsRehearsal,
} from "../../../src/pages/meeting/chair/vote-warnings";
import {
  isOutdated,
  mergedValues,
  uncountedVoters,
  urnSums,
  waiverLosses,
} from "../../../src/pages/meeting/sheet/sheet-checks";

describe("the forecast of a vote", () => {
  // Murat holds Dieter's proxy. Eva's waits, and Finn's holder is absent. Gus is a guest.
  const weights = { anna: 13, murat: 4, dieter: 10, eva: 2, finn: 1, hana: 10, gus: 0 };
  const proxy = (memberId, holderId, confirmed = true) => ({ memberId, holderId, confirmed });
  const hall = {
    people: Object.entries(weights).map(([id, weight]) => ({ id, weight: `${weight}` })),
    desk: {
      present: ["anna", "murat", "gus"],
      proxies: [proxy("dieter", "murat"), proxy("eva", "anna", false), proxy("finn", "hana")],
    },
    scale: {},
  };
  const half = (base, comparison = "GE") => ({ quorum: { base, comparison, numerator: "1", denominator: "2" } });

  it("names the proxies and the weight that an exclusion takes away", () => {
    expect(forecastVote(hall, {}, ["murat", "hana"])).toMatchObject({
      voters: 1,
      weight: 27n,
      lostWeight: 14n,
      lostProxies: [{ memberId: "dieter", holderId: "murat" }],
    });
    expect(forecastVote(hall, {}, ["dieter"])).toMatchObject({ voters: 2, lostWeight: 10n, lostProxies: [] });
  });

  it.each([
    [half("PRESENT"), [], null],
    [half("PRESENT", "GT"), [], { measure: "PEOPLE", has: 3n, least: 4n }],
    [half("TURNOUT"), [], { measure: "IN_PERSON", has: 2n, least: 3n }],
    [half("PRESENT_WEIGHT"), [], null],
    [half("PRESENT_WEIGHT"), ["murat"], { measure: "WEIGHT", has: 13n, least: 18n }],
    [{ ...half("CAST", "GT"), oneMemberOneVote: true }, [], { measure: "WEIGHT", has: 3n, least: 4n }],
    [{ quorum: { base: "CAST", comparison: "GE", amount: "28" } }, [], { measure: "WEIGHT", has: 27n, least: 28n }],
    [{ quorum: { base: "AGAINST", comparison: "GE", amount: "28" } }, [], null],
  ])("checks the vote's own quorum %j without %j", (rules, excluded, shortfall) => {
    expect(forecastVote(hall, rules, excluded).shortfall).toEqual(shortfall);
  });

  it.each([
    [{ secret: "yes" }, "CANCELED", "correct"],
    [{ secret: "yes" }, "CLOSED", "add"],
    [{ secret: "yes", oneMemberOneVote: true }, "CLOSED", null],
    [{}, "CLOSED", null],
  ])("warns of %j after a %s vote with the remedy %s", (rules, phase, remedy) => {
    expect(secrecyRemedy(rules, forecastVote(hall, rules, []), { votes: [{ phase }] })).toBe(remedy);
  });
});

describe("opening a vote", () => {
  const startsAt = "2027-02-12T18:00:00Z";
  const ordinary = {
    kind: "FIRST",
    startsAt,
    now: Date.parse(startsAt),
    floor: { vote: null, waiting: 0 },
    forecast: { voters: 7, shortfall: null },
  };

  it.each([
    [{}, []],
    [{ kind: "SECOND_ROUND" }, []],
    [{ now: ordinary.now - 1 }, ["early"]],
    [{ forecast: { voters: 2, shortfall: {} } }, ["no-quorum"]],
    [{ now: 0, forecast: { voters: 0, shortfall: {} } }, ["early", "nobody"]],
    [{ floor: { vote: null, waiting: 1 } }, ["waiting"]],
    [{ kind: "AGAIN" }, ["again"]],
    [{ kind: "AGAIN", floor: { vote: { kind: "SECOND_ROUND", phase: "CANCELED" }, waiting: 0 } }, []],
  ])("with %j asks about %j", (more, doubts) => {
    expect(openingWarnings({ ...ordinary, ...more })).toEqual(doubts);
  });

  it("points to a rehearsal, except in one and for a repeat", () => {
    expect(suggestsRehearsal(["early"], { origin: null })).toBe(true);
    expect(suggestsRehearsal(["nobody"], { origin: { kind: "REHEARSAL" } })).toBe(false);
    expect(suggestsRehearsal(["again"], { origin: null })).toBe(false);
  });
});

it.each([
  [{ voted: 7, of: 7 }, "basic", false, []],
  [{ voted: 4, of: 7 }, "basic", false, ["missing"]],
  [{ voted: 4, of: 7 }, "basic", true, []],
  [{ voted: 0, of: 7 }, "basic", false, ["no-ballots"]],
  [{ voted: 0, of: 0 }, "basic", false, ["no-ballots"]],
  [{ voted: 0, of: 7 }, "basic", true, []],
  [{ voted: 0, of: 7 }, "optimistic", false, ["missing"]],
  [{ voted: 2, of: 7, tooFewOnline: true }, "basic", true, ["few-online"]],
])("closing %j of the system %s, with paper %s, asks about %j", (vote, system, paper, doubts) => {
  expect(closingWarnings(vote, { system }, paper)).toEqual(doubts);
});

it.each([
  [{ base: "PRESENT_OR_REPRESENTED", numerator: "1", denominator: "4" }, ["missing", "turnout"]],
  [{ base: "PRESENT", numerator: "1", denominator: "4" }, ["missing"]],
  [{ base: "CAST", amount: "0" }, ["missing"]],
])("closing early under the quorum %j asks about %j", (quorum, doubts) => {
  expect(closingWarnings({ voted: 1, of: 6 }, { system: "basic", quorum }, false)).toEqual(doubts);
});

describe("a sheet", () => {
  const voter = (voterId, weight, holderId = null) => ({ voterId, weight, ownWeight: weight, holderId });
  const missing = [voter("ada", "7"), voter("ben", "3"), voter("gus", "2", "ada")];
  const rowsOf = (...ids) => ids.map((voterId) => ({ voterId }));
  const blank = { state: "DRAFT", version: 0, enteredBy: null, missing, rows: [], corrections: [] };
  const named = (choices) => ({ version: 0, isUrn: false, hands: true, choices, voters: [] });

  it("misses those without a row whose holder has none either", () => {
    expect(uncountedVoters({ missing, rows: rowsOf("ben") })).toEqual(["ada", "gus"]);
    expect(uncountedVoters({ missing, rows: rowsOf("ada", "ben") })).toEqual([]);
  });

  it("is outdated by another teller's rows, and not because one has begun", () => {
    expect(isOutdated(named({}), { ...blank, version: 1 })).toBe(false);
    expect(isOutdated(named({}), { ...blank, version: 2, rows: rowsOf("ada") })).toBe(true);
    expect(isOutdated(named({}), { ...blank, version: 3, corrections: rowsOf("ada") })).toBe(true);
  });

  it("joins the halves of two tellers unless they contradict each other", () => {
    const stored = { ...named({ ada: [1, 2] }), version: 2 };

    expect(mergedValues(named({ ada: [1, 2], ben: [3] }), stored)).toMatchObject({
      version: 2,
      choices: { ada: [1, 2], ben: [3] },
    });
    expect(mergedValues(named({ ada: [1] }), stored)).toBeNull();
    expect(mergedValues({ ...named({}), isUrn: true }, stored)).toBeNull();
  });

  it("says what a count without paper would lose", () => {
    const begun = { ...blank, version: 1, enteredBy: "teller" };

    expect(waiverLosses(blank, null, "chair")).toEqual({ ballots: 0, tellerId: null, needsSecond: false });
    expect(waiverLosses(begun, null, "chair").tellerId).toBe("teller");
    expect(waiverLosses(begun, named({ ada: 1 }), "teller")).toMatchObject({ ballots: 1, tellerId: null });
    expect(waiverLosses({ ...begun, state: "HANDED_OVER", rows: rowsOf("ada", "ben") }, null, "chair")).toEqual({
      ballots: 2,
      tellerId: null,
      needsSecond: true,
    });
  });

  it.each([
    [{ system: "basic" }, ["1", "1"], { entered: 3n, least: 10n, most: 10n }],
    [{ system: "approval", method: { mostApprovals: "2" } }, ["9", "9", "9"], { entered: 28n, least: 10n, most: 19n }],
    [{ system: "basic" }, ["x"], null],
    [{ system: "score" }, ["50"], null],
  ])("compares the sums of an urn under %j with the totals %j", (rules, totals, sums) => {
    const values = { isUrn: true, voters: ["ada", "ben"], totals, blank: "1" };

    expect(urnSums(values, blank, { rules, choices: ["X", "Y", "Z"], scale: {} })).toEqual(sums);
  });
});
