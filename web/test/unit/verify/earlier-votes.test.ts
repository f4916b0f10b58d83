// Verifies votes that other programs have held: a release of the services, and belenios-tool. The mock counts with the
// app's own code, so only these tests and those on the platform show that a recount agrees with another program.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { hasValidHash, readReceipt } from "../../../src/audit/receipt";
import { Archive } from "../../../src/audit/verify/files/archive";
import { listZip } from "../../../src/audit/verify/files/zip";
import { receiptStatusInResult } from "../../../src/audit/verify/verify-receipt";
import { verifyArchive } from "../../../src/audit/verify/verify-vote";
import { checkPublicData } from "../../../src/secret/public-data";

const contract = (path) => readFileSync(new URL(`../../../../contracts/${path}`, import.meta.url));
const release = await listZip(new Blob([contract("released/685fd273.zip")]));
const fileOf = async (vote, name) =>
  new Response(await release.find((file) => file.name === `votes/decided/${vote}/${name}`).open()).blob();

async function verify(vote) {
  const zip = await fileOf(vote, "archive.zip");
  const archive = await Archive.open(zip);
  const result = JSON.parse(await archive.text("result.json"));
  return verifyArchive(
    zip,
    { ...JSON.parse(await archive.text("vote.json")), id: result.proposalId, result },
    () => {},
  );
}

it.each(["basic", "budget", "ranked-choice", "schulze", "single-choice", "stv"])(
  "proves a %s vote of 685fd273",
  async (system) => {
    const { findings, read } = await verify(`demo-${system}`);

    expect([[...findings.wrong.keys()], read.isLogged]).toEqual([[], true]);
  },
);

it.each(["open", "secret"])("finds the receipts of the %s vote of 685fd273 counted", async (vote) => {
  const { findings, read } = await verify(vote);

  for (const name of ["receipt-1.json", "receipt-2-signed.json"]) {
    const kept = await readReceipt(await fileOf(vote, name));
    expect(await hasValidHash(kept.receipt)).toBe(true);
    expect(receiptStatusInResult(kept, read, findings)).toBe("counted");
  }
  expect([...findings.wrong.keys()]).toEqual([]);
});

it("checks an election of belenios-tool, and finds its totals", async () => {
  const vote = {
    id: "01a2c5b8-b102-7b14-b2d0-03437a002670",
    rules: { system: "approval", method: { mostApprovals: "2", none: true } },
    choices: ["A", "B", "C"],
  };

  const { totals, counted } = await checkPublicData(contract("belenios/election.bel"), vote, () => {});

  expect([counted.size, totals]).toEqual([3, [[2n, 40n, 41n, 0n]]]);
});
