// The page builds, hashes and checks ballots as Java does. TokenBallotTest and ViemVectorTest read the same vectors.
import { readFileSync } from "node:fs";
import { hashTypedData, toBytes, toHex } from "viem";
import { privateKeyToAccount } from "viem/accounts";
import { describe, expect, it } from "vitest";
import { recoverAddress, typedBallotHash } from "../../../src/audit/verify/token/token-keys";
import { checkSignatures } from "../../../src/audit/verify/token/token-signatures";
import { sha256Hex } from "../../../src/crypto/sha256";
import { canonicalChoice, canonicalReason, signedVoteOf } from "../../../src/wallet/shown-ballot";
import { typedBallot, withoutToken, withShares } from "../../../src/wallet/typed-ballot";

const vectors = (name) =>
  readFileSync(new URL(`../../../../tally/chain/src/test/resources/${name}.jsonl`, import.meta.url), "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));

it.each(vectors("token-ballots"))("words $message.choice", async ({ proposal, choice, message, ...hashes }) => {
  const ballot = typedBallot(await signedVoteOf(proposal), { ...message, choice: canonicalChoice(choice, proposal) });

  expect(ballot.message).toEqual(message);
  for (const hash of [hashTypedData, (typed) => toHex(typedBallotHash(typed))]) {
    expect({ hash: hash(ballot), hashWithoutToken: hash(withoutToken(ballot)) }).toEqual(hashes);
  }
});

it.each(vectors("shares"))("words and verifies $words, and its JSON too", async ({ choices, choice, words }) => {
  const key = privateKeyToAccount(`0x${"1".repeat(64)}`);
  const voter = key.address.toLowerCase();
  const vote = { ...(await signedVoteOf(vectors("token-ballots")[0].proposal)), system: "weighted", choices };
  const plain = typedBallot(vote, { voter, choice, reason: null, revision: 1 });
  const shares = withShares(plain, vote, choice);
  const signingOf = async (typed) => {
    const signature = await key.signTypedData(typed);
    const receipt = { choice, revision: 1, signatureHash: await sha256Hex(toBytes(signature)) };
    const archive = { lines: () => [JSON.stringify({ voterId: "a", signature, reason: null, receipt })] };
    return (
      await checkSignatures(archive, { vote, frozenAt: 0n }, new Map([["a", { address: voter }]]), { require() {} })
    ).get("a");
  };

  expect(shares.message.choice).toBe(words);
  expect(await Promise.all([shares, plain, withoutToken(shares)].map(signingOf))).toEqual(["KEY", "KEY", undefined]);
});

it.each([
  ["basic", ["Against", "For", "Abstain"]],
  ["basic", ["For", "Abstain", "Against"]],
  ["basic", ["For", "Against", "Abstain", "veto"]],
  ["optimistic", ["For ", "Against", "Abstain"]],
])("builds no ballot of a %s vote with %j", async (system, choices) => {
  const [{ proposal }] = vectors("token-ballots");

  await expect(signedVoteOf({ ...proposal, choices, rules: { ...proposal.rules, system } })).rejects.toThrow(
    "wallet-other-message",
  );
});

it.each([
  ["Too\fdear", "Too\ndear", "Too\ndear"],
  ["Gru\u0308\u00adße", "Grüße", "Grüße"],
  ["👩\u200d🌾\u200b", "👩\u200d🌾", "👩\u200d🌾"],
  ["\u200b", "", null],
  ["Not so", "so", "Not so"],
  ["Yes", "Y\u200bes!", "Yes"],
  [null, "Paid", null],
])("signs the reason %j, which the platform spells %j, as %j", (written, stored, signed) => {
  expect(canonicalReason(written, stored)).toBe(signed);
});

describe.each(vectors("viem"))("a signature of $address", ({ address, typedData, ballotSignature }) => {
  const ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;
  const [r, s, v] = ballotSignature
    .slice(2)
    .match(/.{64}|../g)
    .map((digits) => BigInt(`0x${digits}`));
  const word = (number) => toBytes(number, { size: 32 });
  const signer = (r, s, ...v) =>
    recoverAddress(typedBallotHash(typedData), Uint8Array.of(...word(r), ...word(s), ...v.map(Number)));

  it("gives its key, also from a Ledger and with a high s", () => {
    for (const found of [signer(r, s, v), signer(r, s, v - 27n), signer(r, ORDER - s, 55n - v)]) {
      expect(found).toBe(address.toLowerCase());
    }
    expect(signer(r, s, 55n - v)).not.toBe(address.toLowerCase());
  });

  it("gives none with another v, another length, or numbers outside the group", () => {
    const broken = [
      [r, s, v + 2n],
      [r, s, v - 25n],
      [r, s],
      [r, s, v, 0],
      [0n, s, v],
      [r, 0n, v],
      [r, ORDER, v],
      [5n, s, v],
    ];

    expect(broken.map(([r, s, ...v]) => signer(r, s, ...v))).toEqual(broken.map(() => null));
  });
});
