// Tests what the minutes say of each voting system.

import { afterEach, beforeAll, expect, it } from "vitest";
import { countVote } from "../../../src/count/count";
import { decidedBy } from "../../../src/count/decided-by";
import { withDefaultRules } from "../../../src/count/defaults";
import { LANGUAGES, setLanguage } from "../../../src/i18n/language";
import { loadMessages } from "../../../src/i18n/messages";
import { SAMPLE_VOTES } from "../../../src/pages/gallery/sample-votes";
import { minutesDocument } from "../../../src/pages/minutes/minutes-document";
import { textBlocks } from "../../../src/pages/minutes/text-blocks";

const HASH = "3f".repeat(32);
const [startsAt, endsAt] = ["2026-03-01T09:00:00Z", "2026-03-08T17:00:00Z"];
const context = {
  spaceName: "Harbour",
  zone: "Europe/Berlin",
  origin: "https://vote.example",
  checkpoint: { origin: "vote.example/log/1", size: 1234, root: "q".repeat(44) },
  now: new Date("2026-03-09T10:00:00Z"),
};

function decided(vote, i = 0) {
  const result = { endsAt, electorateRoot: HASH, ...countVote(vote) };
  const { system, rules } = vote;
  const times = { publishedAt: startsAt, startsAt, endsAt, executedAt: null };
  return {
    proposal: {
      id: "p1",
      body: "~~Old~~ ![A map](/images/a)",
      number: i + 1,
      title: `A vote by ${system}`,
      system,
      rules,
      rulesHash: HASH,
      ...times,
    },
    result: { result, decidedBy: decidedBy(result), resultHash: HASH, certifiedAt: "2026-03-08T17:00:03Z" },
  };
}

const tablesOf = (vote) =>
  minutesDocument([decided(vote)], context).blocks.flatMap(({ type, rows }) => (type === "TABLE" ? [rows] : []));
const sample = (wanted) => SAMPLE_VOTES.find(({ system }) => system === wanted);

beforeAll(() =>
  Promise.all(Object.keys(LANGUAGES).map((one) => loadMessages(["minutes", "proposal", "result", "rules"], one))),
);
afterEach(() => setLanguage("en"));

it.each(Object.keys(LANGUAGES))("words every voting system in %s", (language) => {
  setLanguage(language);

  const minutes = minutesDocument(SAMPLE_VOTES.map(decided), context);

  const texts = minutes.blocks.flatMap(({ text = [], rows = [] }) => [text, rows].flat(2));
  expect(texts.filter((one) => /[{}]|undefined|NaN|^[a-z]+\.[a-z]+$/.test(one))).toEqual([]);
  expect(minutes.blocks.filter(({ type }) => type === "CHAPTER")).toHaveLength(SAMPLE_VOTES.length);
});

it("has every round of a count, and says who wins", () => {
  const { rounds } = countVote(sample("ranked-choice"));

  const tables = tablesOf(sample("ranked-choice"));

  expect(tables.flatMap(([head]) => head.slice(1))).toEqual(rounds.map((_, i) => `Round ${i + 1}`));
  expect(tables.flat(2).filter((cell) => cell.endsWith("(wins)"))).toHaveLength(1);
});

it("gives times in the zone of the space, with their year", () => {
  const { blocks } = minutesDocument([decided(sample("basic"))], context);

  expect(Object.fromEntries(blocks.findLast(({ type }) => type === "FACTS").rows)["Voting closes"]).toMatch(
    /March 8, 2026 at 6:00:00\sPM GMT\+1/,
  );
});

it("has the text with its numbers, and says what is struck out", () => {
  const body =
    "# Fee\n\nIt is ~~10~~ **12** &amp; due\nin [May](https://a.example).\n\n3. Pay\n4. Row\n\n|a|b|\n|-|-|\n|1|2|";

  expect(textBlocks(body).map(({ text }) => text)).toEqual([
    "Fee",
    "It is [struck out: 10] 12 & due in May (https://a.example).",
    "3. Pay",
    "4. Row",
    "a | b",
    "1 | 2",
  ]);
});

it.each(["word ", "🌳"])("splits a long paragraph of %j and loses nothing", (word) => {
  const parts = textBlocks(word.repeat(5000)).map(({ text }) => text);

  expect(Math.max(...parts.map(({ length }) => length))).toBeLessThanOrEqual(2000);
  expect(parts.join(word.endsWith(" ") ? " " : "")).toBe(word.repeat(5000).trim());
});

it("ranks the candidates of an election, and names its trustees", () => {
  const election = {
    system: "approval",
    choices: ["A", "B", "C"],
    rules: withDefaultRules("approval", { method: { none: true, seats: "2" }, secret: "belenios-3.3.0" }),
    eligible: { weight: "10", voters: "10" },
    groups: [],
    sums: { options: [4n, 2n, 9n], blank: 1n, cast: { weight: 10n, ballots: 10n } },
  };
  const trustees = ["Olga", "Petra", "Ravi"].map((name, i) => ({ name, hasOpened: i > 0 }));
  const facts = (vote) =>
    Object.fromEntries(minutesDocument([vote], context).blocks.find(({ type }) => type === "FACTS").rows);

  expect(tablesOf(election)[0].map(String)).toEqual([
    "Candidate,Votes,Share,Elected",
    "C,9,90%,yes",
    "A,4,40%,yes",
    "B,2,20%,no",
  ]);
  expect(facts({ ...decided(election), trustees })).toMatchObject({
    "Weight of blank ballots": "1",
    "Result opened by": "Petra and Ravi",
  });
  expect(facts(decided(election))["Key held by"]).toBe("the server alone");
});
