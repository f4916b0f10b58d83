// The browser's code judges the archive of a meeting as the command does (HostileServerTest, MeetingArchiveTest).
import { expect, it } from "vitest";
import { verifyMeeting, withMeetingLog } from "../../../src/audit/meeting/verify-meeting";
import { Archive } from "../../../src/audit/verify/files/archive";
import { cacheCurveResults } from "./curve-cache";
import { casesOf, MEETING_ARCHIVE, readCase, serve, unzip } from "./stand-in";

cacheCurveResults();

const noProgress = () => {};

const verify = async (source) => verifyMeeting(await Archive.open(source), noProgress);
const read = async (name) => (await verify(new Blob([(await readCase(name)).answers[MEETING_ARCHIVE]]))).read;

it.each(casesOf("meeting"))("%s", async (name) => {
  const { page, answers } = await readCase(name);
  serve(answers);

  const { findings, anchor } = await withMeetingLog(await verify(new Blob([answers[MEETING_ARCHIVE]])), noProgress);

  expect([...findings.wrong.keys()]).toEqual(page ? expect.arrayContaining([page]) : []);
  expect(anchor).toBe("log");
});

it("says of each vote who was there, and what rests on the officers", async () => {
  const { votes } = await read("meeting-honest");

  expect(
    votes.map(({ present, onPaper, notes }) => [present.voters, present.weight, onPaper.weight, ...notes].join(" ")),
  ).toEqual(["7 15 2 lapsed", "9 19 0 amendment", "8 16 0 waived closed-early amended", "8 16 5", "4 8 0 unannounced"]);
});

it.each([
  ["entered-afterwards", "afterwards"],
  ["adopted-by-chair", "by-chair"],
  ["repeated", "repeated"],
  ["early", "early"],
  ["member-removed", "register"],
  ["weight-changed", "register"],
  ["second-round", "second-round"],
  ["journal-corrected", "corrected"],
  ["weight-changed-behind-an-exclusion", "register"],
  ["held-again-after-a-cancellation", "repeated"],
  ["after-the-noticed-end", "late"],
  ["short-schedule", "closed-early"],
  ["excluded-weight-too-small", "register"],
  ["earlier-version", "unlogged-register"],
])("marks a vote: %s", async (name, note) => {
  expect([...(await read(`meeting-honest-${name}`)).votes.at(-1).notes]).toContain(note);
});

it("numbers the items of the notice, and not the votes", async () => {
  expect((await read("meeting-honest")).votes.map(({ number }) => number)).toEqual([1, 2, 2, 3, null]);
});

it("counts an admitted invitee, who is no change of the register", async () => {
  const { admitted, notes } = (await read("meeting-honest-invitee")).votes.at(-1);

  expect([admitted.count, ...notes]).toEqual([1, "waived", "closed-early"]);
});

it.each(["invitation-accepted", "invitee-excluded"])("sees no change of the register: %s", async (name) => {
  expect((await read(`meeting-honest-${name}`)).votes.flatMap(({ notes }) => [...notes])).not.toContain("register");
});

it("tells of changed officers", async () => {
  expect((await read("meeting-honest-officers-changed")).hasOtherOfficers).toBe(true);
  expect((await read("meeting-honest-page")).hasOtherOfficers).toBe(false);
});

it("names a canceled vote, and the item that it leaves undecided", async () => {
  expect(await read("meeting-honest-canceled")).toMatchObject({
    canceled: [{ title: "A fee of 60", ballots: 1, by: "00000000-0000-000a-0000-000000000001" }],
    undecided: ["A fee of 60"],
  });
});

it("reads unpacked files, and names a page that was put among them", async () => {
  const files = {
    ...(await unzip((await readCase("meeting-honest-hands")).answers[MEETING_ARCHIVE])),
    "result.html": "",
  };

  const found = await verify(Object.entries(files).map(([name, bytes]) => new File([bytes], name)));

  expect([found.findings.wrong.size, found.anchor, found.read.others]).toEqual([0, null, ["result.html"]]);
});

it("names a correction of the notice, and checks the votes against it", async () => {
  expect(await read("meeting-honest-corrected")).toMatchObject({
    corrections: [{ reason: "A typo", keepsAgenda: false }],
    undecided: [],
  });
});
