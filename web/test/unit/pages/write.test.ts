// Tests the logic of writing a proposal, such as time zones and durations.

import { beforeAll, describe, expect, it } from "vitest";
import type { Schemas } from "../../../src/api/types";
import { applyFormat } from "../../../src/components/text/markdown-formatting";
import { loadMessages } from "../../../src/i18n/messages";
import { copyValues } from "../../../src/pages/write/draft/copy-values";
import {
  draftContentOf,
  draftValuesOf,
  emptyValues,
  parseLabels,
  validateDraft,
  withKind,
} from "../../../src/pages/write/draft/draft-values";
import { isPatchApplied, mergePatch } from "../../../src/pages/write/draft/merge-patch";
import { rulesForSystem } from "../../../src/pages/write/draft-rules";
import { proposeRules } from "../../../src/pages/write/publish/electorate-rules";
import { publishBlocker } from "../../../src/pages/write/publish/publish-blockers";
import { endAfter, readDuration, saveDuration } from "../../../src/pages/write/time/duration";
import { fromZonedInput, toZonedInput } from "../../../src/pages/write/time/time-zone";
import { timesOf, validateTimes, votingPeriodOf } from "../../../src/pages/write/time/times";
import { parseAmount } from "../../../src/pages/write/vote/parse-amount";
import { TOKEN_RULE as token } from "../../vote-fixtures.mjs";

beforeAll(() => loadMessages(["roles", "write"], "en"));

describe("times on the clocks of a space", () => {
  it("become moments and back", () => {
    expect(fromZonedInput("2026-12-24T18:00", "Europe/Berlin").toISOString()).toBe("2026-12-24T17:00:00.000Z");
    expect(fromZonedInput("2026-07-01T09:30", "Asia/Kathmandu").toISOString()).toBe("2026-07-01T03:45:00.000Z");
    expect(toZonedInput(new Date("2026-12-31T23:30:00Z"), "Asia/Tokyo")).toBe("2027-01-01T08:30");
  });

  it("are right on the days when clocks change", () => {
    // 02:30 is skipped in March, and comes twice in October: then the first one is meant.
    expect(fromZonedInput("2026-03-29T01:30", "Europe/Berlin").toISOString()).toBe("2026-03-29T00:30:00.000Z");
    expect(fromZonedInput("2026-03-29T02:30", "Europe/Berlin").toISOString()).toBe("2026-03-29T01:30:00.000Z");
    expect(fromZonedInput("2026-03-29T03:30", "Europe/Berlin").toISOString()).toBe("2026-03-29T01:30:00.000Z");
    expect(fromZonedInput("2026-10-25T02:30", "Europe/Berlin").toISOString()).toBe("2026-10-25T00:30:00.000Z");
    expect(fromZonedInput("2026-10-25T03:30", "Europe/Berlin").toISOString()).toBe("2026-10-25T02:30:00.000Z");
  });
});

describe("the end of a vote", () => {
  const now = new Date("2026-12-24T12:10:00Z");
  const draft = { id: "1", startsAt: null, endsAt: "2026-12-25T12:00:00Z" };

  it("is a full hour if it is days away", () => {
    expect(endAfter(7 * 86_400, now).toISOString()).toBe("2026-12-31T13:00:00.000Z");
    expect(endAfter(600, now).toISOString()).toBe("2026-12-24T12:20:00.000Z");
  });

  it("moves with the publishing, unless its author chose a date", () => {
    const endOf = (one) => votingPeriodOf(timesOf(one, readDuration(one), "UTC"), "UTC", now).endsAt;
    saveDuration("1", 3 * 86_400, draft.endsAt);
    expect(endOf(draft)).toBe("2026-12-27T13:00:00Z");
    const setElsewhere = "2027-01-20T18:00:00Z";
    expect(endOf({ ...draft, endsAt: setElsewhere })).toBe(setElsewhere);
    saveDuration("1", null);
    expect(endOf(draft)).toBe("2026-12-25T12:00:00Z");
  });

  it.each(["", "20277-01-01T10:00", "2026-12-24T12:00"])("is refused as %j", (end) => {
    expect(validateTimes({ start: "", length: null, end }, "UTC", now)?.field).toBe("endsAt");
  });
});

describe("patches", () => {
  it("remove what is gone, at every depth", () => {
    const before = { quorum: { base: "CAST", amount: "5" }, survey: true, same: [1] };
    const after = { quorum: { base: "CAST", numerator: "1" }, same: [1] };
    expect(mergePatch(before, after)).toEqual({ quorum: { amount: null, numerator: "1" }, survey: null });
  });

  it("are recognised in what the server has", () => {
    expect(isPatchApplied({ title: " Trees ", choices: null }, { title: "Trees", choices: ["For"] })).toBe(true);
    expect(isPatchApplied({ title: "Pines" }, { title: "Trees" })).toBe(false);
  });
});

describe("the rules of a draft", () => {
  const settings = (defaultRules: object) => ({ defaultRules }) as unknown as Schemas["SpaceSettings"];
  const ofMembers = { quorum: { base: "TURNOUT", comparison: "GE", numerator: "1", denominator: "5" } };

  it("keep under another way of voting what all ways know", () => {
    const own = {
      survey: true,
      approval: { base: "CAST", comparison: "GE", numerator: "2", denominator: "3" },
    } as const;
    expect(rulesForSystem("score", own, settings({}))).toEqual({ survey: true });
  });

  it("replace those of the space that do not fit", () => {
    expect(rulesForSystem("optimistic", null, settings(ofMembers)).quorum?.base).toBe("AGAINST");
    expect(rulesForSystem("stv", null, settings({ ties: "RUNOFF" }))).toEqual({ ties: "STATUS_QUO" });
    expect(rulesForSystem("basic", null, settings(ofMembers))).toEqual({});
  });
});

describe("what a space forbids", () => {
  const member = { space: { closed: false }, role: "MEMBER", weight: "12" } as Schemas["OwnSpace"];
  const settings = (proposing: object) =>
    ({ proposing: { role: "MEMBER", threshold: "0", ...proposing } }) as Schemas["SpaceSettings"];
  const mine = [{ state: "ACTIVE", publishedAt: "2026-12-24T10:00:00Z" }] as Schemas["ProposalSummary"][];
  const now = new Date("2026-12-24T12:00:00Z");

  it("is said with the way out", () => {
    expect(publishBlocker(member, settings({}), mine, now)).toBeNull();
    expect(publishBlocker(member, settings({ role: "ADMIN" }), [], now)).toContain("admins and owners");
    expect(publishBlocker(member, settings({ threshold: "13" }), [], now)).toContain("at least 13. It weighs 12.");
    expect(publishBlocker(member, settings({ openPerAuthor: 1 }), mine, now)).toContain(
      "1 undecided proposal at a time",
    );
    expect(publishBlocker(member, settings({ openPerAuthor: 2 }), mine, now)).toBeNull();
    expect(publishBlocker(member, settings({ perAuthorPerDay: 1 }), mine, now)).toContain("Try again tomorrow");
  });
});

describe("what people type", () => {
  it("is a whole number, however they group its digits", () => {
    for (const typed of ["10000", "10,000", "10.000", "10 000", "10’000", "١٠٠٠٠", "١٠٬٠٠٠", " 010000 "]) {
      expect(parseAmount(typed), typed).toBe("10000");
    }
    for (const typed of ["", "10.50", "ten", "-5", "1,00"]) {
      expect(parseAmount(typed), typed).toBeNull();
    }
  });

  it("is a list of topics", () => {
    expect(parseLabels("Garden, money,, garden")).toEqual(["garden", "money"]);
    expect(parseLabels("حديقة، مال")).toEqual(["حديقة", "مال"]);
  });

  it("gets marks without knowing Markdown", () => {
    expect(applyFormat("bold", "a tree here", 2, 6, "x")).toEqual({ text: "a **tree** here", start: 4, end: 8 });
    expect(applyFormat("bold", "a ", 2, 2, "word")).toEqual({ text: "a **word**", start: 4, end: 8 });
    expect(applyFormat("list", "Why:\none\ntwo", 5, 12, "x").text).toBe("Why:\n\n- one\n- two\n");
    expect(applyFormat("heading", "Text", 4, 4, "Why").text).toBe("Text\n\n## Why\n\n");
    expect(applyFormat("link", "see https://example.org", 4, 23, "the page").text).toBe(
      "see [the page](https://example.org)",
    );
  });
});

it.each([
  [{}, { voters: 9, weightsDiffer: true }, { oneMemberOneVote: false }],
  [{ secret: "belenios-3.3.0" }, { voters: 9, weightsDiffer: true }, { oneMemberOneVote: true, leastBallots: "3" }],
  [{ secret: "belenios-3.3.0" }, { voters: 2, weightsDiffer: false }, { oneMemberOneVote: false, leastBallots: "2" }],
  [
    { secret: "belenios-3.3.0", oneMemberOneVote: false, leastBallots: "5" },
    { voters: 9, weightsDiffer: true },
    { oneMemberOneVote: false, leastBallots: "5" },
  ],
])("proposes for the rules %j and the electorate %j: %j", (set, size, proposed) => {
  expect(proposeRules(set, { ...size, inviteesWithWeight: 0 }).rules).toEqual({ inviteesEligible: false, ...proposed });
});

describe("an election", () => {
  const election = (more) => ({ ...withKind(emptyValues({}), "election", {}), ...more });
  const proposalOf = (values) => ({ id: "2", actions: [], timelock: null, ...draftContentOf(values, {}) });

  it.each([
    ["1", ["Ada", ""], ["Ada", "No"]],
    ["3", ["Ada", "Ben"], ["Ada", "Ben", "None of them"]],
    ["1", ["Ada", "", "Ben"], ["Ada", "Ben"]],
  ])("for %s seats with %j offers %j, also after it is opened again", (seats, choices, offered) => {
    const values = election({ seats, choices, switches: ["majority", "second-round"] });
    const draft = proposalOf(values);

    expect(validateDraft(values, {})).toEqual([]);
    expect(draft).toMatchObject({
      choices: offered,
      rules: { method: { seats, secondRound: true }, approval: { comparison: "GT", numerator: "1", denominator: "2" } },
    });
    expect(proposalOf(draftValuesOf(draft, {}))).toEqual(draft);
  });

  it("is copied without those who withdrew, and with weights in today's decimals", () => {
    const quorum = { base: "CAST", comparison: "GE", amount: "25" };
    const profiles = ["I row.", "I sail."].map((statement) => ({ photo: null, statement }));
    const source = {
      ...proposalOf(election({ choices: ["Ada", "Ben"], profiles, rules: { quorum } })),
      withdrawn: [1],
    };

    expect(draftContentOf(copyValues(source, {}, { weightDecimals: 2 }, false), {})).toMatchObject({
      choices: ["Ben", "No"],
      body: "## Ben\n\nI sail.",
      rules: { quorum: { amount: "2500" } },
    });
  });
});

describe("in a token space", () => {
  it("a secret vote stays weighted, has no invitees, and needs three ballots before holders are known", () => {
    const size = { voters: 0, weightsDiffer: true, inviteesWithWeight: 2 };

    expect(proposeRules({ token, secret: "belenios-3.3.0" }, size).rules).toEqual({
      inviteesEligible: false,
      oneMemberOneVote: false,
      leastBallots: "3",
    });
  });

  it("a copy leaves token and delegation to the space", () => {
    const rules = { token, delegation: { depth: "0" }, changeOfVote: "NONE" };
    const source = { id: "2", actions: [], timelock: null, ...draftContentOf(emptyValues({}), {}), choices: [], rules };

    expect(draftContentOf(copyValues(source, {}, {}, false), {}).rules).toEqual({ changeOfVote: "NONE" });
  });

  it("the weight of a membership does not keep a holder from publishing", () => {
    const member = { space: { token }, role: "MEMBER", weight: "0" };

    expect(publishBlocker(member, { proposing: { role: "MEMBER", threshold: "100" } }, [])).toBeNull();
  });
});
