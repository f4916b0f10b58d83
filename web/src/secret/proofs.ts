// ElGamal ciphertexts, Schnorr signatures, and proofs that one of several claims is true: Belenios 3.3.0, section 4.

import {
  BASE,
  decodePoint,
  encodePoint,
  minus,
  mod,
  ORDER,
  type Point,
  plus,
  plusSigned,
  publicSum,
  sumOf,
  timesBase,
  timesPublic,
} from "../crypto/curve";
import { ensure } from "../crypto/invalid-proof";
import { digest, sha256Hex, toHex } from "../crypto/sha256";

export interface Proof {
  challenge: string;
  response: string;
}

export interface Ciphertext {
  alpha: Point;
  beta: Point;
}

export interface WrittenCiphertext {
  alpha: string;
  beta: string;
}

/** Reduces 512 random bits, twice the scalar's size, to avoid modulo bias. */
export const randomScalar = (): bigint => mod(BigInt(`0x${toHex(crypto.getRandomValues(new Uint8Array(64)))}`));

export const hashScalar = async (text: string): Promise<bigint> => mod(BigInt(`0x${await sha256Hex(text)}`));

/** The SHA-256 in Base64 without padding. */
export async function fingerprint(text: string): Promise<string> {
  return btoa(String.fromCharCode(...(await digest(new TextEncoder().encode(text))))).replace("=", "");
}

export function parseScalar(text: unknown): bigint {
  ensure(typeof text === "string" && /^(0|[1-9]\d{0,75})$/.test(text) && BigInt(text) < ORDER, "no exponent");
  return BigInt(text);
}

export const BASE58 = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";

/** The last 22 digits of a number in Base58. */
export function base58(number: bigint): string {
  return Array.from({ length: 22 }, (_, i) => BASE58[Number((number / 58n ** BigInt(21 - i)) % 58n)]).join("");
}

export function proofFor(challenge: bigint, nonce: bigint, secret: bigint): Proof {
  return { challenge: String(challenge), response: String(mod(nonce - secret * challenge)) };
}

/** Recomputes the prover's commitment, assuming that `key` is the prover's secret times `base`. */
export function commitment({ challenge, response }: Proof, key: Point, base = BASE): Point {
  return publicSum([base, parseScalar(response)], [key, parseScalar(challenge)]);
}

export async function sign(secret: bigint, context: string): Promise<Proof> {
  const nonce = randomScalar();
  return proofFor(await hashScalar(context + encodePoint(timesBase(nonce))), nonce, secret);
}

export async function checkSigned(proof: Proof, key: Point, context: string): Promise<void> {
  ensure(
    (await hashScalar(context + encodePoint(commitment(proof, key)))) === parseScalar(proof.challenge),
    "a false signature",
  );
}

export const readCiphertext = ({ alpha, beta }: WrittenCiphertext): Ciphertext => ({
  alpha: decodePoint(alpha),
  beta: decodePoint(beta),
});

export const writeCiphertext = ({ alpha, beta }: Ciphertext): WrittenCiphertext => ({
  alpha: encodePoint(alpha),
  beta: encodePoint(beta),
});

export function addUp(all: readonly Ciphertext[]): Ciphertext {
  return { alpha: sumOf(all.map(({ alpha }) => alpha)), beta: sumOf(all.map(({ beta }) => beta)) };
}

/** Claims that the ciphertexts from `from` to `to` (exclusive) sum to `value`. */
export type Claim = readonly [from: number, to: number, value: number];

/** Says that one of its claims is true. `context` is hashed before the commitments. */
export interface Disjunction {
  context: string;
  claims: readonly Claim[];
}

/** The randomness and the plain value of a ciphertext. */
export interface Opening {
  random: bigint;
  value: bigint;
}

/** A fresh encryption of zero, for one ciphertext or one step of a proof. A step also takes the random challenge. */
export interface Mask extends Ciphertext {
  random: bigint;
  challenge: bigint;
  ofChallenge: Point;
}

const total = (numbers: readonly bigint[]) => numbers.reduce((all, one) => all + one, 0n);

/** The mask's `beta` plus `error` times `ofChallenge`, for a claim about `size` ticks. The error is secret. */
function shifted({ random, alpha, beta, challenge, ofChallenge }: Mask, error: bigint, size: number): Point {
  // Adding `random` and taking `alpha` off again keeps the factor from being 0 for a true claim.
  return size === 1
    ? plusSigned(beta, ofChallenge, error)
    : plus(minus(beta, alpha), timesBase(random + error * challenge));
}

/** Proves a disjunction. A true claim's commitment does not depend on its challenge, so that is chosen last. */
export async function prove(
  { context, claims }: Disjunction,
  openings: readonly Opening[],
  masks: { take(): Mask },
): Promise<Proof[]> {
  const steps = claims.map(([from, to, value]) => ({
    secret: total(openings.slice(from, to).map(({ random }) => random)),
    error: total(openings.slice(from, to).map((one) => one.value)) - BigInt(value),
    size: to - from,
    ...masks.take(),
  }));
  const commitments = steps.flatMap((step) => [step.alpha, shifted(step, step.error, step.size)]);
  const missing =
    (await hashScalar(context + commitments.map(encodePoint))) - total(steps.map((step) => step.challenge));
  const truth = steps.find(({ error }) => error === 0n);
  return steps.map((step) => proofFor(mod(step.challenge + (step === truth ? missing : 0n)), step.random, step.secret));
}

export async function checkProved(
  { context, claims }: Disjunction,
  proofs: readonly Proof[],
  all: readonly Ciphertext[],
  key: Point,
): Promise<void> {
  ensure(proofs.length === claims.length, "a proof has the wrong length");
  const sums = new Map<string, Ciphertext>();
  const commitments = claims.flatMap(([from, to, value], i) => {
    const proof = proofs[i] as Proof;
    const sum = sums.get(`${from} ${to}`) ?? addUp(all.slice(from, to));
    sums.set(`${from} ${to}`, sum);
    return [commitment(proof, sum.alpha), commitment(proof, minus(sum.beta, timesPublic(BASE, BigInt(value))), key)];
  });
  const challenges = mod(total(proofs.map(({ challenge }) => parseScalar(challenge))));
  ensure((await hashScalar(context + commitments.map(encodePoint))) === challenges, "a false proof");
}
