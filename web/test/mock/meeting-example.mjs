// One meeting that is under way, as fixed answers. The journey on the platform tests how meetings behave.
import { createHash } from "node:crypto";
import { idOf } from "./data.mjs";

export const MEETING_ID = idOf("meeting");

const START = "2026-05-08T17:00:00Z";
const END = "2099-05-08T20:00:00Z";
const [ADA, MEI, OSCAR] = ["ada", "mei", "oscar"].map(idOf);
const SCALE = { weightDecimals: 0, weightUnit: null };
const hashOf = (value) => createHash("sha256").update(JSON.stringify(value)).digest("hex");

export function textOf(title, body = "", choices = ["For", "Against", "Abstain"]) {
  return { title, body, choices, hash: hashOf([title, body, choices]) };
}

export function votingOf(system, more = {}) {
  const rules = { system, visibility: "HIDDEN_UNTIL_CLOSE", ending: { chair: true }, paper: true, ...more };
  return { system, rules, rulesHash: hashOf(rules) };
}

export function voteOf(name, { hash }, more = {}) {
  const unset = {
    heldAt: null,
    excluded: [],
    outcome: null,
    secondRound: null,
    declaration: "",
    canceledBy: null,
    cancelReason: null,
    noBallots: false,
    winners: [],
  };
  return { proposalId: idOf(`vote on ${name}`), kind: "FIRST", textHash: hash, openedAt: START, ...unset, ...more };
}

function itemOf(name, text, voting, more = {}) {
  return {
    id: idOf(name),
    text,
    original: null,
    voting,
    inNotice: true,
    note: "",
    amendments: [],
    votes: [],
    number: null,
    excluded: [],
    withdrawn: [],
    ...more,
  };
}

export function exampleMeeting() {
  const accounts = textOf("Approve the accounts", "The auditors found nothing to object to.");
  const fee = textOf("Set the fee", "The fee is 60 a year.");
  const lowerFee = {
    id: idOf("lower fee"),
    moverId: MEI,
    movedAt: START,
    state: "ADMITTED",
    baseHash: fee.hash,
    text: textOf(fee.title, "The fee is 50 a year."),
    voting: votingOf("basic"),
    reason: null,
    votes: [],
  };
  const officers = { chairId: ADA, secretaryId: MEI, tellerIds: [OSCAR] };
  return {
    id: MEETING_ID,
    spaceId: idOf("harbour"),
    state: "NOTICED",
    details: {
      title: "General meeting",
      form: "HALL",
      startsAt: START,
      endsAt: END,
      place: "The boathouse",
      joining: null,
      proxyLimit: 2,
      paper: true,
      quorum: null,
    },
    officers,
    items: [
      itemOf("welcome", textOf("Welcome", "", []), null),
      itemOf("accounts", accounts, votingOf("basic"), { votes: [voteOf("accounts", accounts)] }),
      itemOf("fee", fee, votingOf("basic"), { amendments: [lowerFee] }),
      itemOf(
        "board",
        textOf("Elect the board", "", ["Amara", "Bruno", "Chen"]),
        votingOf("approval", { method: { seats: "2" } }),
      ),
    ],
    steps: [{ kind: "NOTICE", at: START, by: ADA, subjectId: null, officers }],
    notes: "",
    cancelReason: null,
    noticedEndsAt: END,
    ...SCALE,
    version: 4,
    textVersion: 3,
    origin: null,
  };
}

/** The vote on the second item is open. */
export function exampleFloor() {
  const { items, state, version, textVersion } = exampleMeeting();
  const { id: itemId, votes } = items[1];
  const { proposalId, kind, textHash } = votes[0];
  const open = { proposalId, itemId, amendmentId: null, phase: "ACTIVE", outcome: null, noBallots: false };
  const times = { startsAt: START, endsAt: END, heldAt: null, closing: false };
  return {
    meetingId: MEETING_ID,
    serverTime: new Date().toISOString(),
    state,
    version,
    textVersion,
    canJoin: false,
    itemId,
    subjectId: itemId,
    vote: {
      ...open,
      ...times,
      kind,
      textHash,
      paper: true,
      excluded: [],
      withdrawn: [],
      voted: 1,
      of: 3,
      tooFewOnline: false,
      leftOut: { excluded: 0, represented: 0 },
    },
    votes: [open],
    attendance: {
      people: 3,
      inPerson: 2,
      represented: 1,
      weight: "7",
      members: 5,
      totalWeight: "12",
      ...SCALE,
      quorumReached: true,
      quorum: { measure: "PEOPLE", least: "3" },
    },
    journal: 3,
    marks: Array(64).fill(0),
    waiting: 0,
  };
}

export function exampleSeat() {
  const holds = [{ id: OSCAR, name: "Oscar", weight: "2", confirmed: true }];
  return { present: true, weight: "3", proxy: null, holds, journal: 3, mark: 0, uncounted: null };
}
