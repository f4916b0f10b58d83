// Tests the logic of a proposal's page, such as its timeline and who may stop it.
import { describe, expect, it } from "vitest";
import type { Schemas } from "../../../src/api/types";
import { groupIntoThreads, withLocalChanges } from "../../../src/pages/proposal/discussion/threads";
import { voteKindOf } from "../../../src/pages/proposal/kind/vote-kinds";
import { allowedStopActions } from "../../../src/pages/proposal/stop-actions";
import { millisUntilStateChange, timelineOf } from "../../../src/pages/proposal/timeline";
import { diffWords } from "../../../src/pages/proposal/versions/diff";
import { stripMarkdown } from "../../../src/pages/proposal/versions/text-diff";

const NOW = new Date("2026-12-24T12:00:00Z");

function proposal(changes: Partial<Schemas["Proposal"]>): Schemas["Proposal"] {
  const plain = {
    state: "ACTIVE",
    authorId: "ada",
    publishedAt: "2026-12-20T12:00:00Z",
    startsAt: "2026-12-21T12:00:00Z",
    endsAt: "2026-12-28T12:00:00Z",
    executedAt: null,
    timelock: null,
    cancellation: null,
    veto: null,
  };
  return { ...plain, ...changes } as Schemas["Proposal"];
}

describe("the steps of a proposal", () => {
  const shown = (changes: Partial<Schemas["Proposal"]>) =>
    timelineOf(proposal(changes), NOW).map(({ name, phase }) => `${name}: ${phase}`);

  it("begin with what is done, and mark what is next", () => {
    expect(shown({})).toEqual(["published: done", "opens: done", "closes: next"]);
  });

  it("leave out what a stop made impossible", () => {
    const cancellation = { at: "2026-12-23T12:00:00Z", by: "mei", reason: "" };
    expect(shown({ cancellation })).toEqual(["published: done", "opens: done", "canceled: done"]);
  });

  it("change by themselves at the times that are near", () => {
    expect(millisUntilStateChange(proposal({}), NOW)).toBeNull();
    expect(millisUntilStateChange(proposal({ endsAt: "2026-12-24T12:01:00Z" }), NOW)).toBe(62_000);
    expect(millisUntilStateChange(proposal({ endsAt: "2026-12-24T11:00:00Z" }), NOW)).toBe(5000);
  });
});

describe("stopping a proposal", () => {
  const ways = (state: Schemas["ProposalState"], role: Schemas["Role"], id = "mei") =>
    allowedStopActions(proposal({ state }), { id, role, vetoRoles: ["GUARDIAN"] });

  it("is for its author until voting begins", () => {
    expect(ways("PENDING", "MEMBER", "ada")).toEqual(["withdraw"]);
    expect(ways("ACTIVE", "MEMBER", "ada")).toEqual([]);
  });

  it("is not for a moderator in a hall, nor for the chair as the author of a meeting's vote", () => {
    const inMeeting = (form, state, role) =>
      voteKindOf(proposal({ state, meeting: { form } })).stopActions({ id: "ada", role, vetoRoles: [] });

    expect(inMeeting("HALL", "ACTIVE", "ADMIN")).toEqual([]);
    expect(inMeeting("HALL", "HELD", "ADMIN")).toEqual(["cancel"]);
    expect(inMeeting("POSTAL", "PENDING", "MEMBER")).toEqual([]);
  });

  it("is for moderators until it is decided, and for vetoes until it is carried out", () => {
    expect(ways("ACTIVE", "MODERATOR")).toEqual(["cancel"]);
    expect(ways("QUEUED", "OWNER")).toEqual([]);
    expect(ways("QUEUED", "GUARDIAN")).toEqual(["veto"]);
    expect(ways("EXECUTED", "GUARDIAN")).toEqual([]);
  });
});

describe("the difference of two texts", () => {
  const drawn = (before: string, after: string) =>
    diffWords(before, after)
      .map(({ kind, text }) => (kind === "same" ? text : kind === "added" ? `+${text}+` : `-${text}-`))
      .join("");

  it("is told word by word", () => {
    expect(drawn("Plant twenty pines.", "Plant forty pines.")).toBe("Plant -twenty-+forty+ pines.");
    expect(drawn("the old sail loft", "the new boat loft")).toBe("the -old sail-+new boat+ loft");
    expect(drawn("سكان الشارع", "سكان الحي")).toBe("سكان -الشارع-+الحي+");
    expect(drawn("我们种树", "我们买树")).toBe("我们-种-+买+树");
  });

  it("keeps paragraphs that stayed", () => {
    expect(drawn("One.\n\nTwo.\n", "One.\n\nNew.\n\nTwo.\n")).toBe("One.\n\n+New.\n\n+Two.\n");
    expect(drawn("", "All is new")).toBe("+All is new+");
    expect(drawn("Same", "Same")).toBe("Same");
  });

  it("needs no knowledge of Markdown", () => {
    expect(stripMarkdown("## Why\n\n- **Forty** pines, see [the list](https://example.org)\n5 * 3 ** 2")).toBe(
      "Why\n\n• Forty pines, see the list (https://example.org)\n5 * 3 ** 2",
    );
  });

  it("always gives both texts back", () => {
    const words = ["pine", "tree", " ", "\n", ", ", "road", "40", "é"];
    let seed = 7;
    const random = (most: number) => (seed = (seed * 48_271) % 2_147_483_647) % most;
    const text = () => Array.from({ length: random(60) }, () => words[random(words.length)]).join("");
    for (let i = 0; i < 300; i++) {
      const [before, after] = [text(), text()];
      const pieces = diffWords(before, after);
      const side = (left: string) => pieces.flatMap(({ kind, text }) => (kind === left ? [] : text)).join("");
      expect([side("added"), side("removed")]).toEqual([before, after]);
    }
  });

  it("ends soon for texts that have nothing in common", () => {
    const many = (word: string) => Array.from({ length: 8000 }, (_, i) => `${word}${i}`).join(" ");
    expect(diffWords(many("a"), many("b")).length).toBeLessThanOrEqual(3);
  });
});

describe("a discussion", () => {
  const comment = (id: string, parentId: string | null = null, revision = 1) =>
    ({ id, parentId, revision }) as Schemas["Comment"];

  it("has all replies below the first comment", () => {
    const threads = groupIntoThreads([
      comment("a"),
      comment("b"),
      comment("c", "a"),
      comment("d", "c"),
      comment("e", "gone"),
    ]);
    expect(threads.map(({ first, replies }) => [first.id, ...replies.map(({ id }) => id)])).toEqual([
      ["a", "c", "d"],
      ["b"],
      ["e"],
    ]);
  });

  it("shows what this page changed, until something newer was read", () => {
    const changed = new Map([
      ["a", comment("a", null, 2)],
      ["new", comment("new")],
    ]);
    expect(withLocalChanges([comment("a"), comment("b")], changed).map(({ id, revision }) => id + revision)).toEqual([
      "a2",
      "b1",
      "new1",
    ]);
    expect(withLocalChanges([comment("a", null, 3)], changed)[0]?.revision).toBe(3);
  });
});
