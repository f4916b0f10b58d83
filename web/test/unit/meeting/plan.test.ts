// Tests the form of a meeting, and the rules that meetings bring to sentences and to the form of a single vote.
import { beforeAll, describe, expect, it } from "vitest";
import { loadMessages } from "../../../src/i18n/messages";
import { withLines } from "../../../src/pages/meeting/agenda/agenda-values";
import {
  itemRequest,
  itemValuesOf,
  newItem,
  validateItem,
  withItemKind,
} from "../../../src/pages/meeting/agenda/item-values";
import {
  daysOfNotice,
  emptyPlan,
  planField,
  planRequest,
  promisesLateProxies,
  validatePlan,
} from "../../../src/pages/meeting/plan/plan-values";
import { copyValues } from "../../../src/pages/write/draft/copy-values";
import { effectiveRules, rulesForSystem, withChair, withSecrecy } from "../../../src/pages/write/draft-rules";
import { votingSentences } from "../../../src/rules/voting-sentences";

beforeAll(() => loadMessages(["meeting-officers", "meeting-plan", "rules", "write"], "en"));

const settings = { voting: { timeZone: "Europe/Berlin" }, defaultRules: {} };
const facts = { settings, size: { voters: 10, weightsDiffer: true } };
const election = (candidates: string, seats = "1") => ({
  ...withItemKind(newItem("Board"), "election"),
  candidates,
  seats,
});
const stored = ({ title, body, heading, system, choices = [], rules }) => ({
  text: { title, body, choices },
  voting: heading ? null : { system, rules },
});

describe("an item", () => {
  it("passes with exactly three quarters", () => {
    expect(itemRequest(withItemKind(newItem("Fee"), "three-quarters"), facts).rules).toEqual({
      approval: { base: "FOR_AGAINST", comparison: "GE", numerator: "3", denominator: "4" },
    });
  });

  it("elects in secret, by the weights of the meeting", () => {
    const { choices, rules } = itemRequest(election("- X\n2. Y\n\nZ. Zorn", "2"), facts);

    expect(choices).toEqual(["X", "Y", "Z. Zorn"]);
    expect(rules).toMatchObject({
      secret: "belenios-3.3.0",
      leastBallots: "3",
      ties: "RUNOFF",
      method: { seats: "2" },
    });
    expect(rules.oneMemberOneVote).toBeUndefined();
  });

  it("offers No against a single candidate, and names one who is there twice", () => {
    expect(itemRequest(election("X"), facts).choices).toEqual(["X", "No"]);
    expect(validateItem(election("X\nx"), "items[2].")).toMatchObject([
      { field: "items[2].choices", message: expect.stringMatching(/^x: .*twice/) },
    ]);
  });

  it.each([
    { ...newItem("Fee"), body: "60 a year" },
    { ...newItem("Fee"), kind: "two-thirds", secret: true },
    { ...newItem("Fee"), ofPresent: true },
    { ...newItem("Welcome"), kind: "heading" },
    election("X"),
    { ...election("X\nY\nZ", "2"), needsMajority: true, ofPresent: true },
  ])("comes back from a draft: %#", (item) => {
    expect(itemValuesOf(stored(itemRequest(item, facts)), facts)).toEqual(item);
  });

  it("keeps a method that the form does not offer", () => {
    const request = { title: "Name", body: "", system: "schulze", choices: ["A", "B"], rules: { survey: true } };

    expect(itemRequest(itemValuesOf(stored(request), facts), facts)).toEqual(request);
  });
});

describe("a meeting", () => {
  const plan = (lines: string, changed = {}) => {
    const empty = emptyPlan("ada", facts);
    return { ...empty, startsAt: "2027-07-01T19:00", agenda: withLines(empty.agenda, lines), ...changed };
  };

  it("warns of a limit for proxies if a postal vote leaves no time to give them", () => {
    const details = { form: "POSTAL", proxyLimit: 2, startsAt: "2020-01-01T00:00:00Z" };
    const changes = [{}, { startsAt: "2099-01-01T00:00:00Z" }, { proxyLimit: null }, { form: "HALL" }];

    expect(changes.map((one) => promisesLateProxies({ ...details, ...one }))).toEqual([true, false, false, false]);
  });

  it("starts by the clock of its space, and allows paper once it has two officers", () => {
    const officers = { chairId: "ada", secretaryId: "ada", tellerIds: ["cem"] };

    expect(planRequest(plan("Fee"), facts)).toMatchObject({
      startsAt: "2027-07-01T17:00:00Z",
      paper: false,
      proxyLimit: null,
    });
    expect(planRequest(plan("Fee", { officers, proxyLimit: "0" }), facts)).toMatchObject({
      paper: true,
      proxyLimit: 0,
    });
  });

  it.each([
    ["items", "This one has 51", "Fee\n".repeat(51), {}],
    ["items", "Item 2 has more than 200", `Fee\n${"x".repeat(201)}`, {}],
    ["paper", "second officer", "Fee", { paper: true }],
    ["endsAt", "after the start", "Fee", { endsAt: "2027-07-01T18:00" }],
    ["proxyLimit", "from 0", "Fee", { proxyLimit: "-1" }],
  ])("says at %s: %s", (field, message, lines, changed) => {
    expect(validatePlan(plan(lines, changed)).filter(Boolean)).toEqual([
      { field, rule: "", message: expect.stringContaining(message) },
    ]);
  });

  it("shows the server's errors at fields that exist", () => {
    expect(
      ["items[3].title", "items[3].rules.method.seats", "items[3].choices[1]", "tellerIds[2]"].map(planField),
    ).toEqual(["items[3].system", "items[3].system", "items[3].choices", "officers.tellerIds"]);
  });

  it("counts whole days of notice, by post until the end", () => {
    const times = { startsAt: "2027-01-22T11:00:00Z", endsAt: "2027-01-22T12:00:00Z" };

    expect(
      ["HALL", "POSTAL"].map((form) => daysOfNotice({ ...times, form }, Date.parse("2027-01-01T12:00:00Z"))),
    ).toEqual([20, 21]);
  });
});

describe("the rules of a meeting", () => {
  const rules = {
    quorum: { base: "PRESENT", comparison: "GE", amount: "7" },
    approval: { base: "PRESENT_WEIGHT", comparison: "GT", numerator: "1", denominator: "2" },
    ending: { chair: true },
    paper: true,
    delegation: { depth: "1", mostOwners: "2" },
  };

  it("have sentences, in which people have no decimals", () => {
    expect(votingSentences(rules, "basic", { weightDecimals: 2 })).toEqual(
      expect.arrayContaining([
        "A vote counts only if 7 or more members are present or represented.",
        "A proposal passes if more than 50% of the votes present or represented are for it.",
        "The chair can move the end of the vote.",
        expect.stringContaining("paper ballots"),
        "One person can hold 2 proxies at most.",
      ]),
    );
  });

  it("do not pass to the copy of a vote", () => {
    const source = {
      id: "1",
      meeting: {},
      title: "Fee",
      body: "",
      system: "basic",
      choices: [],
      labels: [],
      actions: [],
      endsAt: "2027-01-01T12:00:00Z",
      rules,
    };

    expect(copyValues(source, settings, {}, false).rules).toEqual({
      quorum: { ...rules.quorum, base: "PRESENT_OR_REPRESENTED" },
      approval: { ...rules.approval, base: "CAST" },
    });
  });

  it("let the chair end a single vote, also a secret one of another system", () => {
    const early = { defaultRules: { ending: { early: true } } };
    const own = withChair({}, true, early);

    expect(effectiveRules(withSecrecy(rulesForSystem("approval", own, early), true, early), early).ending).toEqual({
      chair: true,
    });
    expect(withChair(own, false, early)).toEqual({});
  });
});
