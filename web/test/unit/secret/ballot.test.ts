// Encrypts ballots and holds a ceremony, for an election that voting-service has made.
import { readFileSync } from "node:fs";
import { beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { Archive } from "../../../src/audit/verify/files/archive";
import * as curve from "../../../src/crypto/curve";
import { checkBallot, encrypt, prepareEncryption } from "../../../src/secret/ballot";
import { makeDecryption } from "../../../src/secret/decryption";
import { readElection, sumsOf, ticksOf } from "../../../src/secret/election";
import { Masks } from "../../../src/secret/masks";
import { newTrusteeCode, TrusteeKeys } from "../../../src/trustee/trustee-code";

const CREDENTIAL = "ABCDE-abcdef-12345-XYZxyz";
let vote = null;
let election = null;

beforeAll(async () => {
  const zip = readFileSync(new URL("../../../../contracts/archives/secret-untouched.zip", import.meta.url));
  const archive = await Archive.open(new Blob([zip]));
  const [text] = /\{"version":1,"description"[^\0]*/.exec(await archive.text("election.bel"));
  vote = { ...JSON.parse(await archive.text("vote.json")), id: JSON.parse(text).name };
  election = await readElection(text, vote);
});

it.each([
  [
    [1, 3],
    [0, 1, 0, 1],
  ],
  [[], [1, 0, 0, 0]],
])("encrypts %j with proofs that hold, and never twice alike", async (choice, ticks) => {
  const encryptChoice = prepareEncryption(vote, election, CREDENTIAL);
  const { encrypted } = await encryptChoice(choice);

  expect(ticksOf(election, vote.rules, choice)).toEqual([ticks]);
  expect((await checkBallot(election, encrypted)).choices[0]).toHaveLength(4);
  expect((await encryptChoice(choice)).encrypted).not.toBe(encrypted);
});

it("does the costly part while the voter reads, and uses nothing of it twice", async () => {
  vi.useFakeTimers();
  onTestFinished(() => vi.useRealTimers().restoreAllMocks());
  const encryptChoice = prepareEncryption(vote, election, CREDENTIAL);
  await vi.runAllTimersAsync();
  const draw = vi.spyOn(crypto, "getRandomValues");

  const { encrypted } = await encryptChoice([1, 3]);

  expect(draw, "for the signature").toHaveBeenCalledOnce();
  expect((await checkBallot(election, encrypted)).choices[0]).toHaveLength(4);
  const numbers = (encrypted + (await encryptChoice([1, 3])).encrypted).match(/"(alpha|beta|challenge)":"\w+/g);
  expect(new Set(numbers).size).toBe(numbers.length);
});

it.each([[[0, 1, 1, 1]], [[1, 1, 0, 0]], [[0, 0, 0, 0]]])("refuses the ticks %j", async (ticks) => {
  await expect(checkBallot(election, await encrypt(election, CREDENTIAL, [ticks]))).rejects.toThrow("a false proof");
});

it("refuses a ballot that has 2 for one option and -1 for another", async () => {
  const masks = new Masks(election.key);
  const shifts = [0n, 1n, -1n];
  const take = () => {
    const mask = masks.take();
    return { ...mask, beta: curve.plus(mask.beta, curve.timesBase(shifts.shift() ?? 0n)) };
  };

  const forged = await encrypt(election, CREDENTIAL, [[0, 1, 0, 0]], { take });

  await expect(checkBallot(election, forged)).rejects.toThrow("a false proof");
  await expect(encrypt(election, CREDENTIAL, [[0, 2, 0, 0]])).rejects.toThrow("neither 0 nor 1");
});

it("encrypts every choice by the same steps, and keeps secrets from the multiplication for public factors", async () => {
  onTestFinished(() => vi.restoreAllMocks());
  const unsafe = [vi.spyOn(curve, "publicSum"), vi.spyOn(curve, "timesPublic")];
  const steps = ["timesBase", "times", "plus", "minus", "plusSigned"].map((name) => vi.spyOn(curve, name));
  const countSteps = async (ticks) => {
    await encrypt(election, CREDENTIAL, [ticks]);
    const counts = steps.map((step) => step.mock.calls.length);
    expect(steps[0].mock.calls.flat(), "0 is multiplied faster").not.toContain(0n);
    steps.map((step) => step.mockClear());
    return counts;
  };

  const blank = await countSteps([1, 0, 0, 0]);
  expect([await countSteps([0, 0, 1, 0]), await countSteps([0, 1, 0, 1])]).toEqual([blank, blank]);
  await makeDecryption(election, [[{ alpha: election.key, beta: election.key }]], 12_345n);

  expect(unsafe.flatMap((one) => one.mock.calls)).toEqual([]);
});

it("encrypts nothing for the election of other rules", async () => {
  const other = { ...vote, rules: { ...vote.rules, ties: "SEEDED_DRAW" } };

  await expect(readElection(election.text, other)).rejects.toThrow("not the one of this vote");
});

it("ticks the points of each option, and adds them up", () => {
  const scored = { questions: [1, 2].map(() => ({ answers: ["0", "1", "2"] })) };

  expect(ticksOf(scored, { system: "score" }, { 2: 2 })).toEqual([
    [1, 0, 0],
    [0, 0, 1],
  ]);
  expect(
    sumsOf(scored, { system: "score" }, [
      [5n, 1n, 3n],
      [9n, 0n, 0n],
    ]).options,
  ).toEqual([7n, 0n]);
});

it("gives each trustee a share that only their code opens, and notices a swapped secret", async () => {
  const all = await Promise.all([1, 2, 3].map(() => TrusteeKeys.of(newTrusteeCode())));
  const group = { size: 3, threshold: 2, certificates: [], polynomials: [] };
  const round = (step) => Promise.all(all.map((keys, i) => keys[step]({ ...group, index: i + 1 }, "a key")));
  group.certificates = await round("certificate");
  group.polynomials = await round("polynomial");
  const [first] = (await round("share")).map((share) => JSON.parse(share));

  const { secret, logKey } = await all[0].open(first.private_key);
  expect([curve.encodePoint(curve.timesBase(secret)), logKey]).toEqual([first.public_key.public_key, "a key"]);
  await expect(all[1].open(first.private_key)).rejects.toThrow();

  const again = JSON.parse(await all[1].polynomial({ ...group, index: 2 }));
  group.polynomials[1] = JSON.stringify({ ...JSON.parse(group.polynomials[1]), secrets: again.secrets });
  await expect(round("share")).rejects.toThrow("a wrong secret");
});

it("makes one share with a code, also if another trustee deals again", async () => {
  const all = await Promise.all([1, 2].map(() => TrusteeKeys.of(newTrusteeCode())));
  const group = { size: 2, threshold: 2 };
  const round = (step) => Promise.all(all.map((keys, i) => keys[step]({ ...group, index: i + 1 }, "a key")));
  group.certificates = await round("certificate");
  group.polynomials = await round("polynomial");
  await round("share");
  await expect(round("share"), "the same again, after a lost answer").resolves.toHaveLength(2);

  group.polynomials[0] = await all[0].polynomial({ ...group, index: 1 });

  await expect(all[1].share({ ...group, index: 2 }, "a key")).rejects.toThrow("another share");
});

it("signs only one list of trustees with a code, and joins no group of two halves", async () => {
  const [own, ...others] = await Promise.all([1, 2, 3].map(() => TrusteeKeys.of(newTrusteeCode())));
  const place = { size: 2, threshold: 2, index: 1 };
  const first = await own.certificate(place);
  const withOther = async (other) =>
    own.polynomial({ ...place, certificates: [first, await other.certificate({ ...place, index: 2 })] });

  await withOther(others[0]);

  await expect(withOther(others[1])).rejects.toThrow("another list of trustees");
  await expect(own.certificate({ size: 4, threshold: 2, index: 1 })).rejects.toThrow("two halves");
});
