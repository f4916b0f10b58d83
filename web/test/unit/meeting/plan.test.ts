// Tests the form of a meeting, and the rules that meetings bring to sentences and to the form of a single vote.
import { beforeAll, describe, expect, it } from "vitest";
import { loadMessages } from "../../../src/i18n/messages";
import { NO_AGENDA, withAgendaText } from "../../../src/pages/meeting/agenda/agenda-values";
import { kindOf, withItemKind } from "../../../src/pages/meeting/agenda/item-kinds";
import { itemRequest, itemValuesOf, newItem, validateItem } from "../../../src/pages/meeting/agenda/item-values";
import { allowsPaper, emptyPlan, planRequest, restoredPlan } from "../../../src/pages/meeting/plan/form/plan-values";
import { validatePlan } from "../../../src/pages/meeting/plan/form/validate-plan";
import { planFormField } from "../../../src/pages/meeting/plan/plan-errors";
import { daysOfNotice, promisesLateProxies } from "../../../src/pages/meeting/plan/plan-facts";
import { copyValues } from "../../../src/pages/write/draft/copy-values";
import { effectiveRules, rulesForSystem, withChair, withSecrecy } from "../../../src/pages/write/draft-rules";
import { withPastedOptions } from "../../../src/pages/write/vote/option-values";
import { votingSentences } from "../../../src/rules/voting-sentences";

beforeAll(() => loadMessages(["meeting-officers", "meeting-plan", "rules", "write"], "en"));

const settings = { voting: { timeZone: "Europe/Berlin" }, defaultRules: {} };
const facts = { settings, size: { voters: 10, weightsDiffer: true } };
const ofKind = (kind, changed = {}) => ({ ...withItemKind(newItem("Fee"), kind, settings), ...changed });
const election = (names: string, changed = {}) => ofKind("election", { choices: names.split(" "), ...changed });

describe("an item", () => {
  it("passes with exactly three quarters", () => {
    expect(itemRequest(ofKind("three-quarters"), facts).rules).toEqual({
      approval: { base: "FOR_AGAINST", comparison: "GE", numerator: "3", denominator: "4" },
    });
  });

  it("shows the majority of its space, and can have a simple one instead", () => {
    const strict = { defaultRules: itemRequest(ofKind("two-thirds"), facts).rules };

    expect(kindOf(newItem("Fee"), strict)).toBe("two-thirds");
    expect(withItemKind(newItem("Fee"), "basic", strict).rules.approval).toMatchObject({
      comparison: "GT",
      denominator: "2",
    });
  });

  it("elects in secret, with one vote each if the weights differ", () => {
    const item = election("X Y Z", { seats: "2" });
    const byWeight = { ...item, rules: { oneMemberOneVote: false } };
    const equal = { ...facts, size: { voters: 10, weightsDiffer: false } };

    expect(itemRequest(item, facts).rules).toMatchObject({
      secret: "belenios-3.3.0",
      leastBallots: "3",
      ties: "RUNOFF",
      method: { seats: "2" },
      oneMemberOneVote: true,
    });
    expect(itemRequest(byWeight, facts).rules.oneMemberOneVote).toBe(false);
    expect(itemRequest(item, equal).rules.oneMemberOneVote).toBeUndefined();
    expect(itemRequest(ofKind("basic"), facts).rules).toEqual({});
  });

  it("offers No against a single candidate, and names one who is there twice", () => {
    expect(itemRequest(election("X"), facts).choices).toEqual(["X", "No"]);
    expect(validateItem(election("X x"), "items[2].")).toMatchObject([
      { field: "items[2].choices[1]", message: expect.stringContaining("twice") },
    ]);
  });

  it("says what to write while no candidate is known", () => {
    expect(validateItem(ofKind("election"), "")).toMatchObject([{ message: expect.stringContaining("N. N.") }]);
  });

  it("takes a pasted list of candidates", () => {
    const paste = (pasted: string) => withPastedOptions({ choices: ["W", ""] }, 0, pasted)?.choices;

    expect([paste("- X\r\n2. Y\n\nZ. Zorn"), paste("X\n")]).toEqual([["W", "X", "Y", "Z. Zorn"], undefined]);
  });

  it("has the profiles and exclusions of its vote, and only its text without one", () => {
    const item = election("X Y", {
      body: "[Accounts](/files/a)",
      profiles: [{ photo: "p", statement: "Hello" }],
      excluded: ["ada"],
    });
    const request = itemRequest(item, facts);

    expect(request).toMatchObject({
      body: "[Accounts](/files/a)\n\n## X\n\n![](/images/p)\n\nHello",
      excluded: ["ada"],
    });
    expect(itemValuesOf(request, facts)).toMatchObject({
      body: item.body,
      profiles: [item.profiles[0], { photo: null }],
    });
    expect(itemRequest(withItemKind(item, "heading", settings), facts)).toEqual({
      title: "Fee",
      body: item.body,
      heading: true,
    });
  });
});

describe("a meeting", () => {
  const plan = (lines: string, changed = {}) => {
    const empty = emptyPlan("ada", facts);
    return { ...empty, startsAt: "2027-07-01T19:00", agenda: withAgendaText(NO_AGENDA, lines, facts), ...changed };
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

  it("allows paper online only if a member has no address", () => {
    const online = plan("Fee", { form: "ONLINE", officers: { chairId: "ada", secretaryId: "cem", tellerIds: [] } });

    expect([allowsPaper(online), allowsPaper(online, true)]).toEqual([false, true]);
  });

  it("sends the secretary's numbers, unless they are the positions", () => {
    const numbers = (lines: string) => planRequest(plan(lines), facts).items.map(({ number }) => number);

    expect(numbers("1. Fee\n2. Roof\na) Plan\nb) Money\n3. Oars")).toEqual(["1", "2", "2a", "2b", "3"]);
    expect(numbers("1. Fee\n2. Roof")).toEqual([null, null]);
  });

  it("opens the input that an older release has kept", () => {
    const item = { title: "Board", body: "Two years", kind: "election", secret: false, candidates: "X\nY", seats: "1" };
    const kept = { startsAt: "2027-07-01T19:00", agenda: { lines: "Board", items: [item], removed: [] } };
    const { agenda, ...details } = restoredPlan(emptyPlan("ada", facts), kept, facts);

    expect(
      planRequest({ ...details, agenda: withAgendaText(agenda, "Fee\nBoard", facts) }, facts).items[1],
    ).toMatchObject({
      body: "Two years",
      choices: ["X", "Y"],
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
      ["items[3].title", "items[3].rules.method.seats", "items[3].choices[1]", "tellerIds[2]"].map(planFormField),
    ).toEqual(["items[3].kind", "items[3].kind", "items[3].choices[1]", "officers.tellerIds"]);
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
