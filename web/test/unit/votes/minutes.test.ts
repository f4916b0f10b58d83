// Tests what the minutes say of each voting system.

import { afterEach, beforeAll, expect, it } from "vitest";
import { countVote } from "../../../src/count/count";
import { decidedBy } from "../../../src/count/decided-by";
import { withDefaultRules } from "../../../src/count/defaults";
import { LANGUAGES, setLanguage } from "../../../src/i18n/language";
import { loadMessages } from "../../../src/i18n/messages";
import { SAMPLE_VOTES } from "../../../src/pages/gallery/sample-votes";
import { minutesDocument } from "../../../src/pages/minutes/minutes-document";
import { participantsOf } from "../../../src/pages/minutes/participants";
import { textBlocks } from "../../../src/pages/minutes/text-blocks";
import { trustSection } from "../../../src/pages/minutes/trust";

const PHOTO = `${"a".repeat(32)}-300x400-a3b18c`;
const HASH = "3f".repeat(32);
const [startsAt, endsAt] = ["2026-03-01T09:00:00Z", "2026-03-08T17:00:00Z"];
const context = {
  textBlocks,
  trust: trustSection,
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
      choices: vote.choices,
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
const factsOf = (blocks) => Object.fromEntries(blocks.flatMap(({ type, rows }) => (type === "FACTS" ? rows : [])));
const sample = (wanted) => SAMPLE_VOTES.find(({ system }) => system === wanted);

beforeAll(() =>
  Promise.all(
    Object.keys(LANGUAGES).map((one) => loadMessages(["minutes", "proposal", "result", "rules", "verdict"], one)),
  ),
);
afterEach(() => setLanguage("en"));

it.each(Object.keys(LANGUAGES))("words every voting system in %s", (language) => {
  setLanguage(language);

  const minutes = minutesDocument(SAMPLE_VOTES.map(decided), context);

  const texts = minutes.blocks.flatMap(({ text = [], rows = [] }) => [text, rows].flat(2));
  expect(texts.filter((one) => /[{}]|undefined|NaN|^[a-z]+\.[a-z]+$/.test(one))).toEqual([]);
  expect(minutes.blocks.filter(({ type }) => type === "SECTION")).toHaveLength(SAMPLE_VOTES.length);
});

it("says that the ballots rest on the platform's word", () => {
  const facts = (system) => factsOf(minutesDocument([decided(sample(system))], context).blocks);

  expect(facts("basic")["On the platform’s word"]).toMatch(/^Weight \d.*That can decide the outcome.$/);
  expect(facts("basic").Margin).toMatch(/^\d.* Less weight than this cannot change the outcome.$/);
  expect(facts("schulze").Margin).toContain("not computed");
});

it("has every round of a count, and says who wins", () => {
  const { rounds } = countVote(sample("ranked-choice"));

  const tables = tablesOf(sample("ranked-choice"));

  expect(tables.flatMap(([head]) => head.slice(1))).toEqual(rounds.map((_, i) => `Round ${i + 1}`));
  expect(tables.flat(2).filter((cell) => cell.endsWith("(wins)"))).toHaveLength(1);
});

it("gives times in the zone of the space, with their year", () => {
  const { blocks } = minutesDocument([decided(sample("basic"))], context);

  expect(factsOf(blocks)["Voting closes"]).toMatch(/March 8, 2026 at 6:00:00\sPM GMT\+1/);
});

it("has the text with its numbers, and says what is struck out", () => {
  const body =
    "# Fee\n\nIt is ~~10~~ **12** &amp; due\nin [May](https://a.example).\n\n3. Pay\n4. Row\n\n|a|b|\n|-|-|\n|1|2|";

  expect(textBlocks(body).map(({ text, rows }) => text ?? rows)).toEqual([
    "Fee",
    "It is [struck out: 10] 12 & due in May (https://a.example).",
    "3. Pay",
    "4. Row",
    [
      ["a", "b"],
      ["1", "2"],
    ],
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
  const facts = (vote) => factsOf(minutesDocument([vote], context).blocks);

  expect(tablesOf(election)[0].map(String)).toEqual([
    "Candidate,Votes,% of votes cast,Elected",
    "C,9,90%,yes",
    "A,4,40%,yes",
    "B,2,20%,no",
  ]);
  expect(facts({ ...decided(election), trustees })).toMatchObject({
    "Result opened by": "Petra and Ravi",
  });
  expect(JSON.stringify(minutesDocument([decided(election)], context))).toMatch(/blank[^".]*: 1\./i);
  expect(facts(decided(election))["Key held by"]).toBe("the server alone");
});

const counted = (system, choices, rules, options, eligible = {}) => ({
  system,
  choices,
  rules: withDefaultRules(system, rules),
  eligible: { weight: "30", voters: "5", ...eligible },
  groups: [],
  sums: { options, blank: 0n, cast: { weight: 24n, ballots: 4n } },
});
const motion = (rules = {}) => counted("basic", ["For", "Against", "Abstain"], rules, [20n, 0n, 4n]);

it("gives the percentage on the base of the rule", () => {
  const approval = { base: "FOR_AGAINST", numerator: "3", denominator: "4", comparison: "GE" };

  expect(tablesOf(motion({ approval }))[0].slice(1).map(String)).toEqual([
    "For,20,100%",
    "Against,0,0%",
    "Abstain,4,–",
  ]);
});

it("names the candidates of a sealed election, and does not deny a quorum that is reached", () => {
  const rules = { method: { seats: "1" }, secret: "belenios-3.3.0", leastBallots: "3" };
  const vote = { ...counted("approval", ["Ada", "Ben"], rules), sums: undefined, sealed: { weight: 24n, ballots: 2n } };

  const { blocks } = minutesDocument([decided(vote)], context);

  expect(blocks.find(({ type }) => type === "EMPHASIS").text).toBe("Too few ballots to count");
  expect(JSON.stringify(blocks)).toContain("On the ballot: Ada and Ben.");
});

it.each([
  [{}, "with the weight of its voter"],
  [{ oneMemberOneVote: true }, "One member, one vote"],
])("says how ballots are weighted, and does not address the reader: %o", (rules, words) => {
  const { rows } = minutesDocument([decided(motion(rules))], context).blocks.find(({ type }) => type === "LIST");

  expect(String(rows)).toContain(words);
  expect(String(rows)).not.toContain("You");
});

it("has a picture where the text has it", () => {
  expect(textBlocks(`Before ![The plan](/images/${PHOTO}) after`)).toEqual([
    { type: "PARAGRAPH", text: "Before" },
    { type: "PICTURE", picture: PHOTO, text: "The plan" },
    { type: "PARAGRAPH", text: "after" },
  ]);
});

it("loses nothing of a table that is too wide or has a long cell", () => {
  const blocks = textBlocks(`${"|h".repeat(20)}|\n${"|-".repeat(20)}|\n|name${"|x".repeat(18)}|${"x ".repeat(900)}|`);

  const rows = blocks.flatMap(({ rows }) => rows);
  expect(rows.every((row) => row.length <= 13 && row.every(({ length }) => length <= 1000))).toBe(true);
  expect(String(rows).match(/x/g)).toHaveLength(918);
});

it("keeps a candidate with the statement, and the signatures with the result", () => {
  const vote = decided(counted("approval", ["Ada", "Ben"], { method: { seats: "2" } }, [20n, 4n], { withdrawn: [2] }));
  vote.proposal.body = `## Ada\n\n![](/images/${PHOTO})\n\nI row.`;

  const { blocks } = minutesDocument([vote], context);

  expect(blocks.slice(3, 5)).toEqual([
    { type: "PROFILE", text: "Ada", picture: PHOTO },
    { type: "PARAGRAPH", text: "I row.", keepWithPrevious: true },
  ]);
  expect(blocks.findLast(({ keepWithPrevious }) => !keepWithPrevious).text).toBe("Result of No. 1");
  expect(blocks.find(({ type }) => type === "TABLE").rows[2].at(-1)).toBe("withdrawn");
});

const flow = (ownerId, amount, path, overriddenBy = null) => ({
  ownerId,
  amount,
  path: path.map((delegateId) => ({ delegateId })),
  overriddenBy,
});
const participants = participantsOf(
  [
    { voterId: "e", weight: "17" },
    { voterId: "b", weight: "7" },
  ],
  [flow("d", "6", ["e"]), flow("b", "5", ["e"], "b"), flow("c", "2", ["b", "e"], "b"), flow("a", "1", ["absent"])],
  new Map(Object.entries({ a: "Ada", b: "Ben", c: "Cay", d: "Dieter", e: "Elke" })),
);

it("names who voted, and whose weight a proxy has cast", () => {
  const { blocks } = minutesDocument([{ ...decided(motion()), participants }], context);

  expect(blocks.find(({ type }) => type === "TABLE").rows.map(String)).toEqual([
    "Name,Participation,Weight",
    "Ben,voted,5",
    "Cay,represented by Ben,2",
    "Dieter,represented by Elke,6",
    "Elke,voted,11",
  ]);
});

it("names the participants of a secret vote without weights and proxies", () => {
  const { blocks } = minutesDocument([{ ...decided(motion({ secret: "belenios-3.3.0" })), participants }], context);

  expect(blocks.filter((block) => /Elke|Dieter/.test(JSON.stringify(block))).map(({ text }) => text)).toEqual([
    "Ben · Elke",
    "Cay · Dieter",
  ]);
});

it("has no weights of people in a file with a weighted secret vote", () => {
  const votes = [{ ...decided(motion()), participants }, decided(motion({ secret: "belenios-3.3.0" }))];

  const { blocks } = minutesDocument(votes, context);

  expect(blocks.filter((block) => /Elke/.test(JSON.stringify(block)))).toMatchObject([{ text: "Ben · Elke" }]);
});
