import { expect, it } from "vitest";
import { leafHash, merkleRoot } from "../../../src/audit/merkle";
import { checkElectorate } from "../../../src/audit/verify/electorate";
import { Archive } from "../../../src/audit/verify/files/archive";
import { Findings } from "../../../src/audit/verify/findings";
import { Records } from "../../../src/audit/verify/records";

const [a, b, c, d] = [..."abcd"].map((last) => `00000000-0000-0000-0000-00000000000${last}`);

it("counts the invitees who were admitted by a corrected address", async () => {
  const lines = [a, b].map((voterId) => JSON.stringify({ ownWeight: "1", receivedWeight: "0", voterId }));
  const archive = await Archive.open([new File([lines.join("\n")], "electorate.jsonl"), new File([], "flows.jsonl")]);
  const result = { electorateRoot: await merkleRoot(await Promise.all(lines.map(leafHash))) };
  const logged = [
    { kind: "ELECTORATE", invitees: "2" },
    { kind: "INVITEE_ADMITTED", inviteeId: a, voterId: c },
    { kind: "INVITEE_ADMITTED", inviteeId: b, voterId: d, readdressed: "true" },
  ].map((fields, number) => ({ number, fields }));
  const records = new Records(logged, new Map(), {});
  const findings = new Findings();

  const { admitted } = await checkElectorate(archive, { result, rules: { inviteesEligible: true } }, records, findings);

  expect(admitted).toEqual({ count: 2, weight: 2n, readdressed: 1 });
  expect(findings.wrong.size).toBe(0);
});
