// The records of a sample meeting, and functions that turn them into lines of minutes.
import { expect } from "vitest";
import { countVote } from "../../../src/count/count";
import { decidedBy } from "../../../src/count/decided-by";
import { withDefaultRules } from "../../../src/count/defaults";
import { meetingDocuments } from "../../../src/pages/meeting/minutes/document/meeting-document";
import { diffTexts, textBlocks } from "../../../src/pages/minutes/text-blocks";
import { trustSection } from "../../../src/pages/minutes/trust";

export const HASH = "3f".repeat(32);
export const at = (clock) => `2027-03-04T${clock}:00Z`;
export const context = {
  textBlocks,
  diffTexts,
  trust: trustSection,
  spaceName: "Harbour",
  zone: "UTC",
  origin: "https://vote.example",
  checkpoint: { origin: "log", size: 1, root: "q" },
  now: new Date(at("23:00")),
};
const HALF = { base: "PRESENT", comparison: "GE", numerator: "1", denominator: "2" };
export const group = (choice, weight) => ({ choice, weight, ballots: 1n });
export const motionOf = (rules = {}, groups = [group(1, 12n), group(2, 3n)], voters = "7") => ({
  system: "basic",
  choices: ["For", "Against", "Abstain"],
  rules: withDefaultRules("basic", { quorum: HALF, ...rules }),
  eligible: { weight: "44", voters: "10", present: { voters, weight: "15" } },
  groups,
});
export const motion = motionOf();
export const wording = (body, more = {}) => ({ title: "The fee", body, choices: motion.choices, hash: body, ...more });
export const vote = (proposalId, more = {}) => ({
  ...{ proposalId, kind: "FIRST", outcome: "SUCCEEDED", declaration: "", openedAt: at("18:30") },
  ...{ excluded: [], winners: [], ...more },
});
export const line = (kind, memberId, clock, more = {}) => ({ kind, memberId, at: at(clock), ...more });

export function decided(part = {}, paper = undefined, counted = motion) {
  const times = { publishedAt: at("18:30"), startsAt: at("18:30"), endsAt: at("18:35"), executedAt: null };
  const result = { ...countVote(counted), ...times };
  return {
    proposal: {
      ...wording(""),
      ...counted,
      ...times,
      weightUnit: "shares",
      number: 12,
      meeting: { kind: "FIRST", form: "HALL", inNotice: true, excluded: [], ...part },
    },
    result: { result, paper, decidedBy: decidedBy(result), resultHash: HASH, certifiedAt: at("18:40") },
    names: new Map(["Ben", "Cem", "Dora"].map((name) => [name, name])),
  };
}

export const PAPER = {
  way: "HANDS",
  enteredBy: "Cem",
  confirmedBy: "Dora",
  ballots: 1,
  weight: "2",
  setAside: ["Cem"],
};
const officers = { chairId: "Ada", secretaryId: "Ben", tellerIds: ["Cem", "Dora"] };
export const amendment = (id, state, from, to, more = {}) => ({
  id,
  state,
  moverId: "Eva",
  movedAt: at("18:10"),
  baseHash: from,
  text: wording(to),
  votes: [],
  ...more,
});
export const item = {
  id: "i3",
  text: wording(""),
  voting: motion,
  inNotice: true,
  note: "",
  amendments: [],
  votes: [],
};
export const RECORDS = {
  meeting: {
    id: "m1",
    state: "FINISHED",
    officers,
    notes: "No one objected to the notice.",
    details: {
      title: "Spring meeting",
      form: "HALL",
      place: "The boathouse",
      startsAt: at("18:00"),
      convener: "The board",
    },
    steps: [
      { kind: "NOTICE", at: "2027-02-10T19:00:00Z", officers },
      { kind: "AMENDED", subjectId: "a1", by: null },
      { kind: "AMENDED", subjectId: "a2", by: "Ada" },
      { kind: "ENDED", at: at("20:00") },
    ],
    items: [
      {
        ...item,
        original: wording("It is 60"),
        text: wording("It is 50 euros"),
        id: "i1",
        number: "1a",
        note: "Eva spoke.",
        votes: [vote("v2", { declaration: "Carried.", excluded: ["Ben"] })],
        amendments: [
          amendment("a1", "ADOPTED", "It is 60", "It is 50", { votes: [vote("v1")] }),
          amendment("a2", "ADOPTED", "It is 50", "It is 50 euros"),
          amendment("a3", "REFUSED", "It is 60", "It is 0", { reason: "Beyond the notice" }),
        ],
      },
      {
        ...item,
        id: "i2",
        inNotice: false,
        votes: [
          vote("v3", { outcome: "CANCELED", cancelReason: "Too early" }),
          vote("v4", { kind: "AGAIN", heldAt: at("19:40") }),
        ],
      },
      item,
    ],
  },
  record: {
    minutes: { journalHash: HASH, notesHash: HASH, recordHash: HASH, finishedAt: at("21:00") },
    attendees: Object.entries({ Ada: "3", Ben: "1", Gus: "2", Hal: "10", Ida: "5" }).map(([memberId, weight]) => ({
      memberId,
      weight,
    })),
    weightUnit: "shares",
    votes: [],
  },
  journal: [
    line("PROXY", "Gus", "17:00", { holderId: "Ada" }),
    line("PROXY", "Hal", "17:00", { holderId: "Ben" }),
    line("PROXY", "Ida", "17:00", { holderId: "Jo" }),
    line("IN", "Ada", "17:50"),
    line("IN", "Ben", "17:50"),
    line("IN", "Gus", "18:20"),
    line("IN", "Gus", "19:30"),
    line("OUT", "Gus", "20:30", { heldAt: at("19:00") }),
  ],
  delivery: { sent: 9, recipients: 10, lastSentAt: "2027-02-10T19:01:00Z" },
  codes: { members: 1, reprints: 2, used: 1 },
  votes: new Map([
    ["v1", decided({ amendmentId: "a1" })],
    ["v2", decided({ excluded: ["Ben"] }, PAPER)],
    ["v4", decided({ kind: "AGAIN", inNotice: false, heldAt: at("19:40") })],
  ]),
  nameOf: (id) => id,
  withWeights: true,
  context,
};

export const linesOf = (...documents) =>
  documents
    .flatMap(({ blocks }) => blocks)
    .flatMap(({ text, rows }) => text ?? rows.map((row) => row.join(" | ")))
    .map((one) => one.replace(/\s/g, " "));
export const minutes = (changes = {}) => linesOf(...meetingDocuments({ ...RECORDS, ...changes }));
export const expectInOrder = (lines, wanted) => expect(lines.filter((one) => wanted.includes(one))).toEqual(wanted);

export const withMeeting = (changes, more = {}) => ({ meeting: { ...RECORDS.meeting, ...changes }, ...more });
export const withSteps = (...steps) => withMeeting({ steps: [...RECORDS.meeting.steps, ...steps] });
/** A meeting of one item, whose votes have these counts. */
export const holding = (counts, more = {}) =>
  withMeeting(
    {
      items: [
        {
          ...item,
          voting: counts[0],
          ...more,
          votes: counts.map((_, i) => vote(`v${i}`, { kind: i ? "AGAIN" : "FIRST" })),
        },
      ],
    },
    { votes: new Map(counts.map((counted, i) => [`v${i}`, decided({}, undefined, counted)])) },
  );
export const beforeAnnex = (changes) => minutes(changes).join("\n").split("Annex: ")[0];
