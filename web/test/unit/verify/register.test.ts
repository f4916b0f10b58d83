// Reads and compares the registers with which the verifier for Java is tested.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { compareWithRegister } from "../../../src/audit/register/comparison";
import { csvLine } from "../../../src/audit/register/csv";
import { readNames, readRegister } from "../../../src/audit/register/people-file";
import { readRolls, voterLines } from "../../../src/audit/register/roll";
import { MEETING_ARCHIVE, PROPOSAL, readCase } from "./stand-in";

const { files, comparisons, cells } = JSON.parse(
  readFileSync(new URL("../../../../tally/verifier/src/test/resources/registers.json", import.meta.url), "utf8"),
);

it.each(files)("a file with $name", async ({ text, encoding, people, fault, line }) => {
  const read = readRegister(new Blob([Buffer.from(text, encoding)]));

  if (fault) {
    await expect(read).rejects.toMatchObject({ fault, line });
  } else {
    expect((await read).map(({ id, name, email, weight }) => [id, name, email, weight].join("|"))).toEqual(people);
  }
});

it.each(comparisons)("$name", async ({ register, countsHeads, voters, differences }) => {
  const roll = { countsHeads, voters: voters.map((voter) => ({ wallet: "", ...voter })) };

  const found = compareWithRegister(
    await readRegister(new Blob([register])),
    roll,
    new Map(voters.map((one) => [one.id, one])),
  );

  expect(found.map(({ listed, voter }) => `${listed?.line ?? "-"} ${voter?.id ?? "-"}`)).toEqual(differences);
});

it.each(cells)("writes %s as no formula", (cell, written) => {
  expect(csvLine([cell])).toBe(`${written}\r\n`);
});

it("marks an invitee only until the person has joined", async () => {
  const { answers } = await readCase("meeting-honest-invitee");

  const rolls = await readRolls(new Blob([answers[MEETING_ARCHIVE]]));

  const [before, after] = rolls.map(({ voters }) => voters);
  expect(before.filter(({ isInvitee }) => isInvitee)).toHaveLength(1);
  expect(after.filter(({ isInvitee }) => isInvitee)).toEqual([]);
  expect(after).toHaveLength(before.length);
});

it("writes a list that is read again as the names and as the register", async () => {
  const { answers } = await readCase("auditor-honest-proxy");
  const rolls = await readRolls(new Blob([answers[`${PROPOSAL}/ballots/export/archive`]]));
  const names = new Map(rolls[0].voters.map(({ id }, i) => [id, { name: `=Member, ${i}` }]));

  const file = new Blob(voterLines(rolls, names));

  expect(rolls[0].voters.map(({ status }) => status)).toContain("represented");
  expect([...(await readNames(file)).values()].map(({ name }) => name)).toEqual(
    [...names.values()].map(({ name }) => name),
  );
  expect(compareWithRegister(await readRegister(file), rolls[0], new Map())).toEqual([]);
});
