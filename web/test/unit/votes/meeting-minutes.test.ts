// Tests what the minutes of a meeting say.

import { afterEach, beforeAll, expect, it } from "vitest";
import { verifyMeeting } from "../../../src/audit/meeting/verify-meeting";
import { Archive } from "../../../src/audit/verify/files/archive";
import { LANGUAGES, setLanguage } from "../../../src/i18n/language";
import { loadMessages } from "../../../src/i18n/messages";
import { SAMPLE_VOTES } from "../../../src/pages/gallery/sample-votes";
import { proposedDeclaration } from "../../../src/pages/meeting/minutes/declaration";
import { describeChanges } from "../../../src/pages/meeting/minutes/document/changes";
import { meetingDocuments } from "../../../src/pages/meeting/minutes/document/meeting-document";
import { minutesDocument } from "../../../src/pages/minutes/minutes-document";
import { MEETING_ARCHIVE, readCase } from "../verify/stand-in";
import {
  at,
  beforeAnnex,
  context,
  decided,
  expectInOrder,
  group,
  HASH,
  holding,
  line,
  linesOf,
  minutes,
  motion,
  motionOf,
  PAPER,
  RECORDS,
  vote,
  withMeeting,
  withSteps,
  wording,
} from "./meeting-records";

beforeAll(() =>
  Promise.all(
    Object.keys(LANGUAGES).map((one) =>
      loadMessages(["common", "meeting-minutes", "minutes", "proposal", "result", "rules", "verdict"], one),
    ),
  ),
);
afterEach(() => setLanguage("en"));

it.each(Object.keys(LANGUAGES))("has words for everything in %s", (language) => {
  setLanguage(language);

  expect(minutes().filter((one) => /[{}]|undefined|null|NaN|\b[a-z]+\.[A-Z]+\b/.test(one))).toEqual([]);
});

it("has the opening, the close and the signatures, and then the annex", () => {
  expectInOrder(minutes(), [
    "Place | The boathouse",
    "Tellers | Cem and Dora",
    "The meeting began on March 4, 2027 at 6:00 PM.",
    "The meeting was called on February 10, 2027 for March 4, 2027 at 6:00 PM, with 21 days’ notice and its agenda. Called by: The board.",
    "The meeting had its quorum at every vote.",
    "No one objected to the notice.",
    "The meeting was closed at 8:00 PM.",
    "Member of the board",
    "Annex: rules and proof",
    "Letters to the others (1) posted on | ",
    "https://vote.example/verify?meeting=m1 | Check this result:",
  ]);
});

it("says so if votes were held before the time in the notice", () => {
  const details = { ...RECORDS.meeting.details, startsAt: "2027-04-01T18:00:00Z" };

  expect(minutes(withMeeting({ details }))).toContain(
    "The meeting began on March 4, 2027 at 6:30 PM. That was before the time in the notice.",
  );
});

it("proposes that the meeting was duly called, if the notice in force had the usual period", () => {
  const isDeclared = (changes) =>
    minutes(withMeeting({ state: "ENDED", notes: "", ...changes })).includes(
      "The chair declares that the meeting was duly called.",
    );
  const { details, steps } = RECORDS.meeting;
  const correctedLate = (part) => ({
    steps: [...steps, { kind: "CORRECTED", at: at("08:00"), correction: { parts: [part], before: details } }],
  });

  expect(isDeclared({})).toBe(true);
  expect(isDeclared({ state: "FINISHED" })).toBe(false);
  expect(isDeclared(correctedLate("TITLE"))).toBe(true);
  expect(isDeclared(correctedLate("AGENDA"))).toBe(false);
  expect(isDeclared({ notes: "Eva objected to the notice." })).toBe(false);
  expect(isDeclared({ details: { ...details, startsAt: "2027-02-20T18:00:00Z" } })).toBe(false);
  expect(isDeclared({ details: { ...details, startsAt: "2027-04-01T18:00:00Z" } })).toBe(false);
});

it("points to an addendum before the text that it may correct", () => {
  const pointer = "See also the addenda after the signatures.";

  expect(minutes()).not.toContain(pointer);
  expectInOrder(minutes(withSteps({ kind: "ADDENDUM", at: at("22:00"), by: "Ben", text: "It was Ida." })), [
    pointer,
    "Eva spoke.",
    "It was Ida.",
  ]);
});

it("has no hash before the annex, and no seconds or brackets anywhere", () => {
  expect(beforeAnnex({})).not.toContain(HASH);
  expect(minutes().join()).not.toMatch(/\d:\d\d:\d\d|\[/);
  expect(minutes().join().split("Members vote for or against, or abstain.")).toHaveLength(2);
});

it("follows a text through its amendments, and hides no vote", () => {
  expectInOrder(minutes(), [
    "Item 1a: The fee",
    "It is 60",
    "Eva spoke.",
    "In place of “It is 60”: “It is 50”",
    "The chair declares: The amendment is accepted.",
    "It was adopted without objection.",
    "The chair refused it. Reason: Beyond the notice",
    "Item 1a as amended",
    "It is 50 euros",
    "Excluded from this vote: Ben. Proxies that therefore did not count: Hal (10 shares). Proxies that did not count, as their holder was not present: Ida (5 shares).",
    "Voters present or represented: 7 (15 shares); cast: 15. For: 12 shares. Against: 3 shares. Abstain: 0 shares. Result: Accepted.",
    "The chair declares: Carried.",
    "Item 2: The fee (not in the notice)",
    "The vote that was opened at 6:30 PM was canceled and has no result. Reason: Too early",
    "The chair declares: The motion is accepted.",
    "Not put to the vote.",
  ]);
});

it.each([
  [
    "The term is twelve months from the day of notice.",
    "The term is six months from the day of notice.",
    ["In place of “term is twelve months from”: “term is six months from”"],
  ],
  ["One.\n\nTwo.", "One.\n\nTwo.\n\nThree.", ["To be added: “Three.”"]],
  ["One.\nTwo.\nThree.", "One.\nThree.", ["To be left out: “Two.”"]],
  ["Pay 5 or 6 euros", "Pay 7 or 8 euros", ["In place of “Pay 5 or 6 euros”: “Pay 7 or 8 euros”"]],
  ["Pay", "**Pay**", ["It changes only the layout, the order or the attached files."]],
])("words the change of %j into %j", (before, after, words) => {
  expect(describeChanges(wording(before), wording(after), context)).toEqual(words);
});

it("names the documents of an item once, and its majority in words", () => {
  const approval = { base: "CAST", comparison: "GE", numerator: "75", denominator: "100" };
  const text = wording(`See the accounts.\n\n[Accounts\\_26.pdf](/files/${"a".repeat(32)} "9 bytes")`);

  const words = beforeAnnex(holding([motionOf({ approval })], { text }));

  expect(words).toContain("See the accounts.\nDocuments: Accounts_26.pdf.\n");
  expect(words).toContain("Required: at least three quarters of the votes cast.");
});

const [REJECTED, EMPTY, FEW] = [motionOf({}, [group(2, 3n)]), motionOf({}, []), motionOf({}, undefined, "4")];

it.each([
  ["is no rejection without a ballot", [EMPTY], "ended without a ballot and decided nothing.", /reject/i],
  [
    "is one line once it is repeated",
    [REJECTED, motion],
    "was repeated, and no longer counts. Its result was: Rejected. For: 0",
    /is rejected/,
  ],
  ["stands if its repeat has no ballot", [REJECTED, EMPTY], "The motion is rejected.", /no longer counts/],
  ["shows that the quorum was missed", [FEW], "The meeting did not have its quorum.", /had its quorum|is accepted/],
  ["had its quorum if its repeat had it", [FEW, motion], "had its quorum at every vote that counts", /lacked its/],
  ["shows that it was missed once", [motion, FEW], "lacked its quorum in a vote on item 1,", /had its quorum/],
  [
    "tells nothing of the quorum if it was a mistake",
    [motionOf({}, [], "0"), motion],
    "had its quorum at every",
    /lacked/,
  ],
  [
    "claims no quorum that was not asked",
    [motionOf({ quorum: { base: "CAST", comparison: "GE", amount: "0" } })],
    "No quorum was required.",
    /had its quorum/,
  ],
])("a vote %s", (_, counts, said, unsaid) => {
  const records = holding(counts);
  records.meeting.items[0].votes.forEach((one, i) => {
    one.noBallots = counts[i].groups.length === 0;
  });

  expect(beforeAnnex(records)).toContain(said);
  expect(beforeAnnex(records)).not.toMatch(unsaid);
});

it("declares an optimistic motion accepted that has had no ballot", () => {
  const { system, choices, rules } = SAMPLE_VOTES.find((one) => one.system === "optimistic");

  expect(beforeAnnex(holding([{ ...EMPTY, system, choices, rules }]))).toContain("The motion is accepted.");
});

it.each(SAMPLE_VOTES)("has numbers and a declaration for a vote by $system", (counted) => {
  const words = beforeAnnex(holding([counted])).split("Agenda")[1];

  expect(words).toMatch(/The chair declares: \w/);
  expect(words).not.toMatch(/[{}]|undefined|NaN|declare\./);
});

it.each([
  [{ outcome: "SUCCEEDED", winners: ["Ada", "Ben"] }, "Ada and Ben are elected."],
  [{ outcome: "DEFEATED", secondRound: {} }, "No candidate is elected. A second round is needed."],
  [{ outcome: "SUCCEEDED", winners: ["Ada"], secondRound: {} }, "Ada is elected. A second round is needed."],
  [{ outcome: "NO_QUORUM" }, "Nothing is decided."],
  [{ outcome: "DEFEATED", noBallots: true }, ""],
])("proposes the declaration of an election with %o", (more, sentence) => {
  const election = { voting: { system: "approval", rules: { method: { seats: "2" } } } };

  expect(proposedDeclaration(election, { vote: vote("v", more), amendment: null })).toBe(sentence);
});

it("keeps a result with its question, or else names the question again", () => {
  const groupOfResult = (body) => {
    const [{ blocks }] = meetingDocuments({ ...RECORDS, ...holding([motion], { text: wording(body) }) });
    const upTo = blocks.slice(0, blocks.findIndex(({ text }) => text?.startsWith("The chair declares")) + 1);
    return upTo.slice(upTo.findLastIndex(({ keepWithPrevious }) => !keepWithPrevious)).map(({ text }) => text);
  };

  expect(groupOfResult("It is 60")).toEqual(expect.arrayContaining(["Item 1: The fee", "It is 60"]));
  expect(groupOfResult("A long text.\n\n".repeat(30))[0]).toBe("Vote on item 1");
});

it("keeps the signatures on the page of the last item", () => {
  const [{ blocks }] = meetingDocuments(RECORDS);
  const signed = blocks.slice(0, blocks.findIndex(({ type }) => type === "SIGNATURES") + 1);

  expect(signed.findLast(({ keepWithPrevious }) => !keepWithPrevious).text).toBe("Item 3: The fee");
});

it("lists attendance with totals and holders, and a line entered afterwards where it was held", () => {
  expectInOrder(minutes(), [
    "Members present: 3. Represented: 1. Together: 4 of 10. Weight: 16 of 44 shares.",
    "Ada | present | 3",
    "Gus | represented by Ada until 6:20 PM; present from 6:20 PM to 7:00 PM (entered afterwards); present from 7:30 PM | 2",
    "Hal | represented by Ben | 10",
    "Ida | proxy to Jo, who did not take part | 5",
  ]);
  expect(minutes({ withWeights: false })).toContain("Hal | represented by Ben");
  expect(minutes({ withWeights: false }).join()).not.toContain("10 shares");
});

it("does not list a stay that was taken back", () => {
  const wrong = [{ undone: true }, { undone: true, undoes: 1 }].map((more) => line("IN", "Wrong", "18:01", more));

  const words = beforeAnnex({ journal: [...wrong, ...RECORDS.journal] });

  expect(words).not.toContain("Wrong");
  expect(words).toContain("taken back, and are not listed: 1.");
});

it("does not count a member who left before the opening", () => {
  const journal = [line("IN", "Ada", "17:00"), line("OUT", "Ada", "17:30")];

  expectInOrder(minutes({ journal }), [
    "Members present: 0. Represented: 0. Together: 0 of 10. Weight: 0 of 44 shares.",
    "Ada | present until 5:30 PM | 3",
  ]);
});

it("lists who took part in a postal vote", () => {
  const details = { ...RECORDS.meeting.details, form: "POSTAL", endsAt: at("20:00") };

  expectInOrder(minutes(withMeeting({ details }, { journal: [] })), [
    "Ada | took part | 3",
    "Voting ended on March 4, 2027 at 8:00 PM.",
  ]);
});

it("tells a correction, a postponement, a resumption and an addendum in a line each", () => {
  const corrected = (day, parts, startsAt, text) => ({
    kind: "CORRECTED",
    at: `2027-02-${day}T12:00:00Z`,
    text,
    correction: { parts, before: { startsAt } },
  });
  const first = "2027-02-25T18:00:00Z";

  expectInOrder(
    minutes(
      withSteps(
        corrected(11, ["PLACE"], first, "Wrong house number"),
        corrected(20, ["START", "END"], first, "Snow"),
        { kind: "RESUMED", at: at("20:05") },
        { kind: "ENDED", at: at("20:30") },
        { kind: "ADDENDUM", at: at("22:00"), by: "Ben", text: "It is Eva, not Eve." },
      ),
    ),
    [
      "The meeting was called on February 10, 2027 for February 25, 2027 at 6:00 PM, with 14 days’ notice and its agenda. Called by: The board.",
      "On February 11, 2027 the notice was corrected (place or form), with 14 days’ notice. Reason: Wrong house number",
      "On February 20, 2027 it was moved to March 4, 2027 at 6:00 PM, with 12 days’ notice. That is less than the usual 21 days; the statutes say what is required. Reason: Snow",
      "The meeting was ended at 8:00 PM and resumed at 8:05 PM.",
      "The meeting was closed at 8:30 PM.",
      "Member of the board",
      "Addendum by Ben, March 4, 2027 at 10:00 PM",
      "It is Eva, not Eve.",
    ],
  );
});

it("names the first meeting of a second one, and the proxies that were carried over", () => {
  const journal = [line("PROXY", "Gus", "17:00", { holderId: "Ada", carriedFrom: "m0" })];

  expect(
    minutes(withMeeting({ origin: { kind: "SECOND_MEETING" } }, { journal, firstMeetingAt: "2027-02-01T18:00:00Z" })),
  ).toContain(
    "This is a second meeting, on items that the meeting of February 1, 2027 left undecided. Proxies carried over from the earlier meeting: 1.",
  );
});

it("does not call a secret vote encrypted if it was held on paper alone", () => {
  const { proposal, result } = decided();
  const secret = { ...proposal, rules: { ...proposal.rules, secret: "belenios-3.3.0" } };
  const withPaper = (ballots) =>
    linesOf(minutesDocument([{ proposal: secret, result: { ...result, paper: { ...PAPER, ballots } } }], context));

  expect(withPaper(Number(result.result.cast.ballots))).toContain("Secret ballot | on paper");
  expect(withPaper(1).join()).toContain("Secret ballot | Encrypted");
});

it.each([
  ["Draft minutes: Spring meeting", { record: { ...RECORDS.record, minutes: null } }],
  ["Rehearsal, not a real meeting: Spring meeting", withMeeting({ origin: { kind: "REHEARSAL" } }, { delivery: null })],
])("gives %j neither lines to sign nor a proof", (wanted, changes) => {
  const [{ title, blocks }] = meetingDocuments({ ...RECORDS, ...changes });

  expect(title).toBe(wanted);
  expect(blocks.filter(({ type }) => type === "SIGNATURES" || type === "QR_CODE")).toEqual([]);
});

it("splits minutes that one file cannot hold, and loses no name", () => {
  const journal = Array.from({ length: 5000 }, (_, i) => line("IN", `Member ${i}`, "18:00"));

  const parts = meetingDocuments({ ...RECORDS, journal });

  expect(parts.map(({ title }) => title.slice(-5))).toEqual(["(1/2)", "(2/2)"]);
  expect(parts[0].blocks.flatMap(({ rows = [] }) => ["", ...rows.flat()]).length).toBeLessThanOrEqual(8000);
  expect(linesOf(...parts).filter((one) => /^Member \d/.test(one))).toHaveLength(5000);
});

it("tells of paper and attendance in the minutes of a single vote too", () => {
  const lines = linesOf(minutesDocument([RECORDS.votes.get("v2")], context));

  expectInOrder(lines, [
    "Way of voting | online and by show of hands",
    "Excluded | Ben",
    "Tellers’ sheet | entered by Cem, confirmed by Dora",
    "Set aside, having voted online | Cem",
    "Present or represented | 7 (shares: 15)",
  ]);
  expect(lines.join()).toContain("Ballots by name: 1; weight 2 of");
});

it("calls no vote rejected or short of a majority of nothing in the minutes of a single vote", () => {
  const words = (counted) => linesOf(minutesDocument([decided({}, undefined, counted)], context)).join();

  expect(words(EMPTY)).toContain("No one voted");
  expect(words(EMPTY)).not.toMatch(/Rejected|Not reached with 0/);
  expect(words(motionOf({}, [group(3, 3n)]))).not.toContain("Not reached with 0");
});

it("has the verifier's statement of each vote, and says if there is none", async () => {
  const zip = new Blob([(await readCase("meeting-honest-rows-removed")).answers[MEETING_ARCHIVE]]);
  const [{ statement }] = (await verifyMeeting(await Archive.open(zip), () => {}, true)).read.votes;
  const wordsWith = (found) =>
    JSON.stringify(meetingDocuments({ ...RECORDS, votes: new Map([["v2", { ...decided(), statement: found }]]) }));

  expect(wordsWith(statement)).toContain("Removed from the tellers’ sheet: Weight 6, members: 3. That can decide");
  expect(wordsWith(statement)).toContain("It was counted without paper ballots.");
  expect(wordsWith(statement)).toContain("Counted without paper by: 00000000-0000-000a-");
  expect(wordsWith(undefined)).toContain("The finished minutes of the meeting say this.");
  expect(wordsWith(null)).toContain("does not pass its check");
  expect(minutes({ lacksArchive: true }).join()).toContain("made without the meeting’s archive");
});
