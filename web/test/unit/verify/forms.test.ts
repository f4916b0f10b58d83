// Forms that Java's types cannot write, so that contracts/hostile has no case of them.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { leafHash, merkleRoot, nodeHash } from "../../../src/audit/merkle";
import list from "../../../src/audit/verify/archive-forms.json";
import { checkElectorate } from "../../../src/audit/verify/electorate";
import { Archive, parseJson } from "../../../src/audit/verify/files/archive";
import { Findings } from "../../../src/audit/verify/findings";
import { checkRecords, Records } from "../../../src/audit/verify/records";
import { canonicalJson } from "../../../src/crypto/canonical-json";
import { sha256Hex } from "../../../src/crypto/sha256";
import { readContract } from "../../../tools/sources.mjs";

it("has the command's list of forms", () => {
  const file = "../../../../tally/verifier/src/main/resources/com/rechain/dao/tally/verify/check/archive-forms.json";

  expect(list).toEqual(JSON.parse(readFileSync(new URL(file, import.meta.url), "utf8")));
});

it("lists every field and every choice that the rules of a vote can have", () => {
  const { schemas } = readContract("proposal-service").components;
  const wordsOf = ({ $ref, properties = {}, items, allOf = [], enum: choices = [] }) => [
    ...($ref ? wordsOf(schemas[$ref.split("/").at(-1)]) : []),
    ...[...(items ? [items] : []), ...allOf].flatMap(wordsOf),
    // A preset is resolved before the rules are frozen.
    ...Object.entries(properties).flatMap(([name, field]) => (name === "preset" ? [] : [name, ...wordsOf(field)])),
    ...choices,
  ];
  const listed = JSON.stringify([list.forms.rules, list.forms.method]).split(/["|? ]/);

  expect(wordsOf(schemas.Rules)).toContain("HAGENBACH_BISCHOFF");
  expect(wordsOf(schemas.Rules).filter((word) => !listed.includes(word))).toEqual([]);
});

it("joins only hashes of 32 bytes", () => {
  expect(() => nodeHash(new Uint8Array(64), new Uint8Array(0))).toThrow("32 bytes");
});

it("tells a repeated name from quotes in a text", () => {
  expect(parseJson(String.raw`{ "a": "\"a\":\\", "b": "\u0022" }`)).toEqual({ a: '"a":\\', b: '"' });
  expect(() => parseJson(String.raw`{"a":1,"\u0061":2}`)).toThrow("a name twice");
});

it.each([
  ["b", []],
  ["A", ["unknown", "electorate"]],
])("finds beside the voter a and %s: %j", async (second, wrong) => {
  const lines = ["a", second]
    .map((last) => `${"0".repeat(8)}${"-0000".repeat(4)}0000000${last}`)
    .map((voterId) => JSON.stringify({ ownWeight: "1", receivedWeight: "0", voterId }));
  const archive = await Archive.open([new File([lines.join("\n")], "electorate.jsonl"), new File([], "flows.jsonl")]);
  const result = { electorateRoot: await merkleRoot(await Promise.all(lines.map(leafHash))) };
  const findings = new Findings();

  await checkElectorate(archive, { result, rules: {} }, new Records([], new Map(), {}), findings);

  expect([...findings.wrong.keys()]).toEqual(wrong);
});

it.each([
  [{}, false],
  [{ secret: "belenios-3.3.0" }, true],
])("refuses an early end with %j: %s", async (more, isRefused) => {
  const rules = { ending: { early: true }, ...more };
  const result = {
    spaceId: "s",
    startsAt: "2026-12-01T00:00:00Z",
    endsAt: "2026-12-02T00:00:00Z",
    scheduledEndsAt: "2026-12-24T00:00:00Z",
  };
  const wording = { title: "", choices: [], bodyHash: null, rulesHash: await sha256Hex(canonicalJson(rules)) };
  const lines = [
    { kind: "PUBLISHED", ...wording, ...result, endsAt: result.scheduledEndsAt },
    { kind: "END_MOVED", endsAt: result.endsAt, reason: "DECIDED" },
  ].map((record) => canonicalJson({ ...record, proposalId: "p" }));
  const numbers = new Map(await Promise.all(lines.map(async (line, number) => [await sha256Hex(line), number])));
  const archive = await Archive.open([new File([lines.join("\n")], "records.jsonl")]);
  const findings = new Findings();

  await checkRecords(archive, { id: "p", ...wording, rules, result }, numbers, findings);

  expect(findings.wrong.has("wording")).toBe(isRefused);
});
