// The browser's verifier has the command's verdict. VerifiersAgreeIT of `tally` writes the cases, and runs this.
import { beforeAll, expect, it } from "vitest";
import { verifyMeeting, withMeetingLog } from "../../src/audit/meeting/verify-meeting";
import { Archive } from "../../src/audit/verify/files/archive";
import { readVote, verifyVote } from "../../src/audit/verify/verify-vote";
import { setLanguage } from "../../src/i18n/language";
import { loadMessages } from "../../src/i18n/messages";
import { countRows, remarksOf, trustRows } from "../../src/pages/proposal/audit/statement-rows";
import { cacheCurveResults } from "../unit/verify/curve-cache";
import { casesOf, MEETING_ARCHIVE, PROPOSAL, readCase, serve } from "../unit/verify/stand-in";

cacheCurveResults();

const noProgress = () => {};

beforeAll(async () => {
  await loadMessages(["common", "verdict"], "en");
  setLanguage("en");
});

async function verify(answers) {
  const zip = new Blob([answers[MEETING_ARCHIVE] ?? answers[`${PROPOSAL}/ballots/export/archive`]]);
  const archive = await Archive.open(zip);
  if (archive.isOfMeeting) {
    const { findings, read } = await withMeetingLog(await verifyMeeting(archive, noProgress), noProgress);
    return { findings, isLogged: true, votes: read?.votes.map(({ statement }, i) => [`Vote ${i + 1}`, statement]) };
  }
  const { findings, read } = await verifyVote(zip, await readVote(zip), noProgress);
  return { findings, isLogged: read?.isLogged, votes: [["Question", read?.statement]] };
}

function statusOf({ findings: { limits }, isLogged }) {
  if (!isLogged || limits.has("token")) {
    return isLogged ? "CHAIN NOT CHECKED" : "NOT LOGGED";
  }
  return limits.size > 0 ? "VERIFIED WITH LIMITS" : "VERIFIED";
}

const linesOf = ([heading, statement]) => [
  `${heading}: ${statement.title}`.trim(),
  ...[...countRows(statement), ...trustRows(statement)].map(({ label, value }) => `${label}: ${value}`),
  ...remarksOf(statement),
];

it.each(casesOf(""))("%s", async (name) => {
  const { status, statement, story, answers } = await readCase(name);
  serve(answers);

  const found = await verify(answers).catch(() => null);

  const isRefused = found === null || found.findings.wrong.size > 0;
  expect(isRefused ? "REFUSED" : statusOf(found), `${story} ${[...(found?.findings.wrong.keys() ?? [])]}`).toBe(status);
  const words = isRefused ? "" : found.votes.flatMap(linesOf).join("\n");
  expect(words.replace(/(\d),(?=\d)/g, "$1").replaceAll("’", "'"), story).toBe(statement);
});
