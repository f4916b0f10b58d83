// Makes, verifies and combines the trustees' partial decryptions of a secret vote's totals.
import { decodePoint, encodePoint, invert, minus, type Point, times, timesBase, timesPublic } from "../crypto/curve";
import { ensure } from "../crypto/invalid-proof";
import type { Election } from "./election";
import { type Ciphertext, commitment, hashScalar, type Proof, parseScalar, proofFor, randomScalar } from "./proofs";
import type { Group } from "./trustees";

/** The encrypted totals of each question. */
export type Totals = readonly (readonly Ciphertext[])[];

const contextOf = (election: Election, key: Point) => `decrypt|${election.fingerprint}|${encodePoint(key)}|`;

/** Makes a trustee's partial decryption, with a proof for each total that the trustee's key was used. */
export async function makeDecryption(election: Election, totals: Totals, secret: bigint): Promise<string> {
  const context = contextOf(election, timesBase(secret));
  const prove = async ({ alpha }: Ciphertext) => {
    const nonce = randomScalar();
    return proofFor(
      await hashScalar(`${context}${encodePoint(timesBase(nonce))},${encodePoint(times(alpha, nonce))}`),
      nonce,
      secret,
    );
  };
  return JSON.stringify({
    decryption_factors: totals.map((some) => some.map(({ alpha }) => encodePoint(times(alpha, secret)))),
    decryption_proofs: await Promise.all(totals.map((some) => Promise.all(some.map(prove)))),
  });
}

/** Verifies a partial decryption, and returns its factors, one for each total. */
export function checkDecryption(election: Election, totals: Totals, key: Point, text: string): Promise<Point[]> {
  const { decryption_factors, decryption_proofs } = JSON.parse(text);
  const check = async ({ alpha }: Ciphertext, factor: Point, proof: Proof) => {
    const commitments = [commitment(proof, key), commitment(proof, factor, alpha)].map(encodePoint);
    ensure(
      (await hashScalar(contextOf(election, key) + commitments)) === parseScalar(proof.challenge),
      "a false decryption",
    );
    return factor;
  };
  return Promise.all(
    totals.flatMap((some, i) =>
      some.map(async (one, j) => check(one, decodePoint(decryption_factors[i][j]), decryption_proofs[i][j])),
    ),
  );
}

/** Returns each total times the base point. `parts` maps trustee numbers (from 1, across groups) to their factors. */
export function decrypt(
  groups: readonly Group[],
  totals: Totals,
  parts: ReadonlyMap<number, readonly Point[]>,
): Point[] {
  let rests = totals.flat().map(({ beta }) => beta);
  let before = 0;
  for (const { keys, threshold } of groups) {
    const seats = keys.flatMap((_, i) => (parts.has(before + i + 1) ? [i + 1] : [])).slice(0, threshold);
    ensure(seats.length === threshold, "too few trustees have decrypted");
    for (const seat of seats) {
      const lagrange = seats.reduce(
        (all, other) => (other === seat ? all : all * BigInt(other) * invert(BigInt(other - seat))),
        1n,
      );
      const factors = parts.get(before + seat) ?? [];
      rests = rests.map((rest, i) => minus(rest, timesPublic(factors[i] as Point, lagrange)));
    }
    before += keys.length;
  }
  return rests;
}
