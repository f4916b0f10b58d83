// Tests that the form of a stored meeting changes only what was edited, and which changes a sent notice allows.
import { beforeAll, describe, expect, it } from "vitest";
import { withDefaultRules } from "../../../src/count/defaults";
import { loadMessages } from "../../../src/i18n/messages";
import { withAgendaText } from "../../../src/pages/meeting/agenda/agenda-values";
import { withItemKind } from "../../../src/pages/meeting/agenda/item-kinds";
import { changesNotice, planChangesOf } from "../../../src/pages/meeting/plan/form/plan-changes";
import { planRequest, planValuesOf } from "../../../src/pages/meeting/plan/form/plan-values";
import { validateCorrection, validatePlan } from "../../../src/pages/meeting/plan/form/validate-plan";
import { isChangeable, undecidedMotions } from "../../../src/pages/meeting/plan/plan-facts";
import { postponed, storedPlan } from "../../../src/pages/meeting/plan/stored-plan";
import { hasOptions, OTHER_SYSTEMS } from "../../../src/pages/write/draft-rules";

beforeAll(() => loadMessages(["meeting-officers", "meeting-plan", "rules", "write"], "en"));

const settings = { voting: { timeZone: "Europe/Berlin" }, defaultRules: {} };
const facts = { space: { id: "space", weightDecimals: 0 }, settings, size: { voters: 10, weightsDiffer: true } };
const QUORUM = { base: "PRESENT_WEIGHT", comparison: "GE", amount: "1250" };
const OF_MEETING = {
  visibility: "HIDDEN_UNTIL_CLOSE",
  ending: { chair: true },
  paper: true,
  delegation: { depth: "1" },
};
const THREE_FIFTHS = { base: "CAST", comparison: "GT", numerator: "3", denominator: "5" };

const item = (id: string, system = "basic", rules = {}, more = {}) => ({
  id,
  number: null,
  text: { title: `Subject ${id}`, body: "", choices: hasOptions(system) ? ["X", "Y", "Nein"] : [] },
  voting: { system, rules: withDefaultRules(system, { ...OF_MEETING, quorum: QUORUM, ...rules }) },
  excluded: [],
  amendments: [],
  votes: [],
  ...more,
});
const meeting = (items, details = {}, more = {}) => ({
  state: "NOTICED",
  weightDecimals: 2,
  officers: { chairId: "ada", secretaryId: "cem", tellerIds: [] },
  details: {
    ...{ title: "AGM", form: "HALL", place: "Hall\nHigh Street 1", joining: "By phone" },
    // The second 02:30 of the night in which clocks go back.
    ...{ startsAt: "2027-10-31T01:30:17Z", endsAt: "2027-10-31T04:30:17Z" },
    ...{ proxyLimit: 2, paper: true, quorum: QUORUM, ...details },
  },
  items,
  ...more,
});
const loaded = (one) => planValuesOf(storedPlan(one, facts), facts);
const withText = (values, edit) => ({
  ...values,
  agenda: withAgendaText(values.agenda, edit(values.agenda.lines), facts),
});
const withFirst = (values, edit) => ({
  ...values,
  agenda: { ...values.agenda, items: values.agenda.items.with(0, { ...edit(values.agenda.items[0]), isEdited: true }) },
});

const ITEMS = [
  ...["basic", ...OTHER_SYSTEMS].map((system) => item(system, system)),
  item("veto", "basic", { approval: THREE_FIFTHS, veto: THREE_FIFTHS, ties: "SEEDED_DRAW", tieSeed: "a" }),
  item("own quorum", "basic", { quorum: { base: "TURNOUT", comparison: "GT", amount: "4" }, survey: true }),
  item("secret by weight", "basic", { secret: "belenios-3.3.0" }),
  item("election", "approval", {
    method: { seats: "2", mostApprovals: "2" },
    defaultOption: {},
    approval: THREE_FIFTHS,
  }),
  item(
    "profiles",
    "approval",
    { method: { seats: "1" } },
    { text: { title: "1. FC", body: "## Y\nb\n## X\na\n# End", choices: ["X", "Y"] } },
  ),
  item("number", "basic", {}, { number: "A-1", excluded: ["ada"] }),
  item("heading", "basic", {}, { voting: null, text: { title: "**TOP 3** ???", body: "Text", choices: [] } }),
];

describe.each(ITEMS)("the stored item $id", (one) => {
  const stored = meeting([one, item("last")]);
  const before = storedPlan(stored, facts);

  it("is sent as it was read, also from the device's storage", () => {
    const values = JSON.parse(JSON.stringify(loaded(stored)));

    expect(validatePlan(values).filter(Boolean)).toEqual([]);
    expect(planRequest(values, facts)).toEqual(before);
    expect({ quorum: QUORUM, ...before.items[0].rules }).toEqual(one.voting?.rules ?? { quorum: QUORUM });
  });

  it("stays while another line is edited", () => {
    const { items } = planRequest(
      withText(loaded(stored), (lines) => `${lines} but one`),
      facts,
    );

    expect(items).toEqual([before.items[0], { ...before.items[1], title: "Subject last but one" }]);
  });

  it("keeps its other rules when one is changed", () => {
    const values = withFirst(loaded(stored), (first) => ({
      ...first,
      rules: { ...first.rules, changeOfVote: "NONE" },
    }));

    expect(planRequest(values, facts).items[0].rules).toEqual(
      one.voting ? { ...before.items[0].rules, changeOfVote: "NONE" } : undefined,
    );
  });
});

describe("a stored meeting", () => {
  const stored = meeting(["a", "b", "c"].map((id) => item(id)));
  const before = storedPlan(stored, facts);
  const changesBy = (values) => planChangesOf(before, planRequest(values, facts));

  it("lets its items follow a new quorum, also if it had none", () => {
    const none = { base: "CAST", comparison: "GE", amount: "0" };
    const without = meeting([item("a", "basic", { quorum: none })], { quorum: null });

    for (const one of [stored, without, { ...without, state: "DRAFT" }]) {
      expect(storedPlan(one, facts).items[0].rules.quorum).toBeUndefined();
    }
  });

  it("keeps what is switched off, although its space switches it on", () => {
    const byHeads = { ...facts, settings: { defaultRules: { oneMemberOneVote: true } } };

    expect(storedPlan(stored, byHeads).items[0].rules.oneMemberOneVote).toBe(false);
  });

  it("has its own decimals once it is sent, and those of its space before", () => {
    const amountIn = (state: string) => storedPlan({ ...stored, state }, facts).quorum.amount;

    expect([amountIn("NOTICED"), amountIn("DRAFT")]).toEqual(["1250", "13"]);
  });

  it("gives one vote each to an item that becomes secret, which keeps its id", () => {
    const values = withFirst(loaded(stored), (first) => ({
      ...withItemKind(first, "election", settings),
      choices: ["X"],
    }));

    expect(planRequest(values, facts).items[0]).toMatchObject({ id: "a", rules: { oneMemberOneVote: true } });
  });

  it("names the items that are added, changed, removed and moved", () => {
    const titles = ({ items }) => items.map(({ before, after }) => [before?.title, after?.title]);

    expect(changesNotice(changesBy(loaded(stored)))).toBe(false);
    expect(titles(changesBy(withText(loaded(stored), () => "Roof\nOars\nSubject a\nSubject c")))).toEqual([
      [undefined, "Roof"],
      [undefined, "Oars"],
      ["Subject b", undefined],
    ]);
    expect(changesBy(withText(loaded(stored), () => "Subject c\nSubject a\nSubject b"))).toMatchObject({
      items: [],
      isReordered: true,
    });
  });

  it("moves its end with its start", () => {
    const later = postponed(before, "2027-11-07T18:00:00Z");

    expect(Date.parse(later.endsAt)).toBe(Date.parse("2027-11-07T21:00:00Z"));
    expect(planChangesOf(before, later).details).toEqual(["startsAt"]);
    expect(planRequest({ ...loaded(stored), startsAt: "2027-11-07T19:00" }, facts).endsAt).toBeNull();
  });

  it.each([
    ["only rise", { proxyLimit: "1" }, {}],
    ["has had a vote", {}, { votes: [{ outcome: "CANCELED" }] }],
    ["not decided", {}, { amendments: [{ state: "PROPOSED", votes: [] }] }],
  ])("refuses a correction with its remedy: %s", (message, changed, history) => {
    const one = meeting([item("a"), item("b", "basic", {}, history)]);
    const values = { ...withText(loaded(one), () => "Subject a"), ...changed };

    expect(validateCorrection(values, one).filter(Boolean)).toMatchObject([
      { message: expect.stringContaining(message) },
    ]);
  });
});

it.each([
  [[], true, 1],
  [[{ outcome: "CANCELED" }, { outcome: "DEFEATED", noBallots: true }], true, 1],
  [[{ outcome: null }], false, 0],
  [[{ outcome: "NO_QUORUM" }], false, 1],
  [[{ outcome: "SUCCEEDED" }, { outcome: "CANCELED" }], false, 0],
])("after the votes %j, a meeting can be changed: %s, and has %i items for a second one", (votes, canChange, left) => {
  const one = meeting([item("a", "basic", {}, { votes })]);
  const now = Date.parse("2027-10-31T02:00:00Z");

  expect([isChangeable(one, now), undecidedMotions(one, now).length]).toEqual([canChange, left]);
});
