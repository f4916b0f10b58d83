// Whatever the browser still verifies after a mutation means the same vote. MutatedArchivesTest does this to the command.
import { createHash, generateKeyPairSync, sign } from "node:crypto";
import { expect, it } from "vitest";
import { readVote, verifyVote } from "../../../src/audit/verify/verify-vote";
import { cacheCurveResults } from "./curve-cache";
import { ID, PROPOSAL, readCase, serve, unzip } from "./stand-in";

cacheCurveResults();

const FIELD = /"\w+":("[^"]*"|\d+|null|true|false)/g;
const RECEIPT = /"receipt":\{"ballotHash":"(\w+)",(.*)\}/;
const CHANGED = [
  "records.jsonl",
  "records.jsonl",
  "ballots.jsonl",
  "ballots.jsonl",
  "electorate.jsonl",
  "flows.jsonl",
  "vote.json",
  "result.json",
];

const sha256 = (...parts) =>
  createHash("sha256")
    .update(Buffer.concat(parts.map((part) => Buffer.from(part))))
    .digest();
const linesOf = (text) => text.split("\n").filter(Boolean);
const entryOf = (line) => sha256(RECEIPT.test(line) ? `{${RECEIPT.exec(line)[2]}` : line).toString("hex");

/** Changes, drops, repeats or moves one line or field, and the entry that the archive shows for it. */
function mutate(files, shown, below) {
  const pick = (among) => among[below(among.length)];
  const name = pick(CHANGED);
  const lines = linesOf(files[name]);
  const at = below(lines.length);
  const line = lines[at] ?? "";
  const entry = shown.indexOf(entryOf(line));
  const [field = "", value = ""] = pick([...line.matchAll(FIELD)]) ?? [];
  const key = field.slice(0, -value.length);
  const [, sibling] = pick(
    [...Object.values(files).join().matchAll(FIELD)].filter(
      ([other, its]) => other.startsWith(key) || its.length === value.length,
    ),
  );
  const changed = pick([
    line.replace(`${field},`, ""),
    line.replace(field, `${field},${key}${sibling}`),
    line.replace(field, key + sibling),
    line.replaceAll(field, key + sibling),
  ]);
  const rehashed = RECEIPT.test(changed) ? changed.replace(RECEIPT.exec(changed)[1], entryOf(changed)) : changed;
  const edit = pick([
    (all, i) => all.splice(i, 1),
    (all, i) => all.splice(below(all.length), 0, all[i]),
    (all, i) => all.splice(below(all.length), 0, ...all.splice(i, 1)),
    ...Array(4).fill((all, i) => all.splice(i, 1, all === lines ? rehashed : entryOf(rehashed))),
  ]);
  edit(lines, at);
  if (entry >= 0) {
    edit(shown, entry);
  }
  files[name] = lines.join("\n") + (name.endsWith("l") ? "\n" : "");
}

/** Signs a log of these entries, proves those that are shown, and returns what the platform serves. */
function seal(files, logged, shown) {
  const entries = logged
    .map((hash) => Buffer.from(hash, "hex"))
    .map((hash) => Buffer.concat([hash, sha256(ID, hash).subarray(0, 16)]));
  const half = (from, to) => from + 2 ** Math.ceil(Math.log2(to - from) - 1);
  const root = (from, to) =>
    to - from === 1 ? sha256([0], entries[from]) : sha256([1], root(from, half(from, to)), root(half(from, to), to));
  const proof = (from, to) => {
    if (!logged.slice(from, to).some((hash) => shown.includes(hash))) {
      return [`${root(from, to).toString("base64")}\n`];
    }
    return to - from === 1 ? [] : [...proof(from, half(from, to)), ...proof(half(from, to), to)];
  };
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const key = `log+00000000+${Buffer.from([1, ...publicKey.export({ type: "spki", format: "der" }).subarray(-32)]).toString("base64")}`;
  const text = `log\n${entries.length}\n${root(0, entries.length).toString("base64")}\n`;
  files["checkpoint.txt"] =
    `${text}\n— log ${Buffer.from([0, 0, 0, 0, ...sign(null, Buffer.from(text), privateKey)]).toString("base64")}\n`;
  files["keys.txt"] = key;
  files["entries.txt"] = logged.flatMap((hash, at) => (shown.includes(hash) ? `${at} ${hash}\n` : [])).join("");
  files["inclusion.txt"] = proof(0, entries.length).join("");
  return {
    "/log/checkpoint": Buffer.from(files["checkpoint.txt"]),
    "/log/keys": Buffer.from(JSON.stringify({ checkpoints: [{ key }], receipts: [] })),
    "/log/tile/entries/000": Buffer.concat(entries.flatMap((entry) => [Buffer.from([0, 48]), entry])),
    "/log/tile/0/000": Buffer.concat(entries.map((entry) => sha256([0], entry))),
  };
}

/** The question, the rules, the result, who could vote, and who has voted how. */
function meaningOf(files) {
  const ballots = linesOf(files["ballots.jsonl"]).map((line) => JSON.parse(line));
  return [
    { ...JSON.parse(files["vote.json"]), format: 0 },
    ...["result.json", "electorate.jsonl", "flows.jsonl"].map((name) => files[name]),
    ballots
      .map(({ voterId, choice, weight, reason }) => JSON.stringify([voterId, choice, weight, reason ?? null]))
      .sort(),
  ];
}

it.each([
  ["auditor-honest", 300],
  ["auditor-honest-secret", 16],
])("verifies no mutant of %s that means another vote", { timeout: 120_000 }, async (name, mutants) => {
  const { "README.html": _, ...archive } = await unzip(
    (await readCase(name)).answers[`${PROPOSAL}/ballots/export/archive`],
  );
  const honest = Object.fromEntries(Object.entries(archive).map(([file, bytes]) => [file, String(bytes)]));
  const logged = linesOf(honest["entries.txt"]).map((line) => line.split(" ")[1]);
  let verified = 0;
  for (let seed = 0; seed < mutants; seed++) {
    let draws = 0;
    const below = (bound) => sha256(`${seed} ${draws++}`).readUInt32BE() % Math.max(1, bound);
    const [files, shown] = [{ ...honest }, [...logged]];
    // The first is the control.
    for (let left = seed === 0 ? 0 : 1 + below(3); left > 0; left--) {
      mutate(files, shown, below);
    }
    const extended = [...new Set([...logged, ...shown])];
    localStorage.clear();
    serve(seed % 2 === 0 ? seal(files, shown, shown) : seal(files, extended, below(2) ? shown : extended));
    const folder = Object.entries(files).map(([file, text]) => new File([text], file));

    const outcome = await readVote(folder).then(
      (vote) => verifyVote(folder, vote, () => {}),
      () => null,
    );

    if (outcome?.read?.isLogged && outcome.findings.wrong.size + outcome.findings.limits.size === 0) {
      verified++;
      expect(meaningOf(files), `seed ${seed}`).toEqual(meaningOf(honest));
    }
  }
  expect(verified).toBeGreaterThan(0);
  expect(verified).toBeLessThan(mutants / 2);
});
