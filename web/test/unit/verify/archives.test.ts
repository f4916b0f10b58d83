// Verifies the archives that TamperingIT and SecretTamperingIT have recorded after changing a real database.
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { Archive } from "../../../src/audit/verify/files/archive";
import { verifyArchive } from "../../../src/audit/verify/verify-vote";

const FOLDER = new URL("../../../../contracts/archives/", import.meta.url);

const FOUND = {
  "dropped-ballot": ["dropped", "recount"],
  "added-ballot": ["ballot"],
  "earlier-ballot-put-back": ["dropped"],
  "replayed-receipt": ["ballot"],
  "changed-weight": ["weight"],
  "changed-choice": ["ballot"],
  "changed-receipt": ["ballot"],
  "changed-reason": ["ballot"],
  "changed-electorate": ["electorate"],
  "changed-delegation": ["electorate"],
  "changed-record": ["entries"],
  "changed-result": ["result", "recount"],
  "changed-outcome": ["recount"],
  "dropped-before-the-result": ["dropped"],
  "cut-before-the-result": ["weight", "recount"],
  "edited-proposal": ["wording"],
  "another-order": ["entries"],
  "secret-still-encrypted": ["result"],
  "secret-two-votes": ["encrypted"],
  "secret-copied-ballot": ["encrypted"],
  "secret-other-credential": ["ballot"],
  "secret-outside-the-group": ["encrypted"],
  "secret-changed-total": ["encrypted"],
  "secret-wrong-decryption": ["encrypted"],
  "secret-changed-weight": ["encrypted"],
};
const PROVED = ["untouched", "secret-untouched", "secret-in-browser"];

async function verify(name, change = (shown) => shown) {
  const zip = new Blob([readFileSync(new URL(`${name}.zip`, FOLDER))]);
  const archive = await Archive.open(zip);
  const result = JSON.parse(await archive.text("result.json"));
  const shown = { ...JSON.parse(await archive.text("vote.json")), id: result.proposalId, result };
  const { findings, read } = await verifyArchive(zip, change(shown), () => {});
  return { wrong: [...findings.wrong.keys()], isProved: read?.isLogged && findings.limits.size === 0 };
}

it("has an expectation for each recorded archive", () => {
  expect(readdirSync(FOLDER).sort()).toEqual([...PROVED, ...Object.keys(FOUND)].map((name) => `${name}.zip`).sort());
});

it.each(PROVED)("proves %s", async (name) => {
  expect(await verify(name)).toEqual({ wrong: [], isProved: true });
});

it.each(Object.entries(FOUND))("rejects %s", async (name, kinds) => {
  const asRecorded = (shown) => ({ ...shown, isUnopened: shown.outcome === "TALLYING" && !kinds.includes("result") });

  expect((await verify(name, asRecorded)).wrong).toEqual(expect.arrayContaining(kinds));
});

it.each([{ title: "Another title" }, { body: "Plant four trees." }, { choices: ["Against", "For", "Abstain"] }])(
  "rejects a page that shows %j with an untouched archive",
  async (change) => {
    expect((await verify("untouched", (shown) => ({ ...shown, ...change }))).wrong).toContain("wording");
  },
);

it("proves encrypted totals only to a trustee, whatever outcome the platform names", async () => {
  expect(await verify("secret-still-encrypted", (shown) => ({ ...shown, isUnopened: true }))).toEqual({
    wrong: [],
    isProved: true,
  });
});

it("rejects a file that is no archive", async () => {
  const { findings, read } = await verifyArchive(new Blob(["<html>"]), { result: {} }, () => {});

  expect([[...findings.wrong.keys()], read]).toEqual([["unreadable"], null]);
});
