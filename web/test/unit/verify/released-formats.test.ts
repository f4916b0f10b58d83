// Verifies an archive of each format that release 84c56053 wrote, as EarlierVotesTest does with the command.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { verifyMeeting } from "../../../src/audit/meeting/verify-meeting";
import { hasValidHash, readReceipt } from "../../../src/audit/receipt";
import { Archive } from "../../../src/audit/verify/files/archive";
import { listZip } from "../../../src/audit/verify/files/zip";
import { receiptStatusInResult } from "../../../src/audit/verify/verify-receipt";
import { readVote, verifyArchive } from "../../../src/audit/verify/verify-vote";

const contract = (path) => readFileSync(new URL(`../../../../contracts/${path}`, import.meta.url));
const release = await listZip(new Blob([contract("released/84c56053.zip")]));
const fileOf = async (name) => new Response(await release.find((file) => file.name === name).open()).blob();
const noProgress = () => {};

it.each([
  [1, "secret"],
  [2, "sealed"],
  [3, "withdrawal"],
  [4, "meeting-item"],
  [5, "token"],
])("proves an archive of format %i, and its receipt: %s", async (format, vote) => {
  const zip = await fileOf(`votes/decided/${vote}/archive.zip`);
  const kept = await readReceipt(await fileOf(`votes/decided/${vote}/receipt-1.json`));

  const { findings, read } = await verifyArchive(zip, await readVote(zip), noProgress);

  expect(JSON.parse(await (await Archive.open(zip)).text("vote.json")).format).toBe(format);
  expect(await hasValidHash(kept.receipt)).toBe(true);
  expect(receiptStatusInResult(kept, read, findings)).toBe("counted");
  expect([[...findings.wrong.keys()], read.isLogged]).toEqual([[], true]);
});

it("proves a meeting with a proxy, paper ballots and an amendment", async () => {
  const archive = await Archive.open(await fileOf("meetings/finished/archive.zip"));

  const { findings, read } = await verifyMeeting(archive, noProgress);

  expect([...findings.wrong.keys()]).toEqual([]);
  expect(read.votes.map(({ present, onPaper }) => `${onPaper.weight} of ${present.weight}`)).toEqual([
    "3 of 13",
    "0 of 13",
  ]);
  expect(read.votes[0].statement.remarks).toContain("unlogged-sheet");
});
