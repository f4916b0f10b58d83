// Arithmetic in the Ed25519 group, with the encoding of the Belenios voting protocol; built on @noble/curves. `times`
// and `timesBase` are safe for secrets. The faster functions with "public" in their names are not.
import { mulAddUnsafe, ScalarMultiplier } from "@noble/curves/abstract/curve.js";
import type { EdwardsPoint } from "@noble/curves/abstract/edwards.js";
import { ed25519 } from "@noble/curves/ed25519.js";
import { bytesToHex, hexToBytes } from "@noble/curves/utils.js";
import { ensure, InvalidProofError } from "./invalid-proof";

export type Point = EdwardsPoint;

const Points = ed25519.Point;
/** In bits. A table with wider windows takes longer to build than a short ballot takes to encrypt. */
const WINDOW = 4;
/**
 * The constant-time multiplication behind `Point.multiply`. That method also normalizes tables and results, which makes
 * a short ballot take a quarter longer. It blinds the factors of its own base point only, which gains little here,
 * because the same secrets also multiply other points.
 */
const multiplier = new ScalarMultiplier(Points);

export const ORDER = Points.Fn.ORDER;
export const ZERO = Points.ZERO;

export const mod = (number: bigint): bigint => Points.Fn.create(number);

export const invert = (number: bigint): bigint => Points.Fn.inv(mod(number));

/** A copy of a point that is multiplied often. Its first multiplication builds a table for the later ones. */
export const withTable = (point: Point): Point => Points.fromAffine(point.toAffine()).precompute(WINDOW);

export const BASE = withTable(Points.BASE);

export const plus = (one: Point, other: Point): Point => one.add(other);

export const minus = (one: Point, other: Point): Point => one.subtract(other);

export const sumOf = (points: readonly Point[]): Point => points.reduce(plus);

/** Constant-time for every factor except 0, so a secret factor must be random and not a count. */
export function times(point: Point, factor: bigint): Point {
  const scalar = mod(factor);
  return scalar === 0n ? ZERO : multiplier.mulCT(point, scalar).p;
}

export const timesBase = (factor: bigint): Point => times(BASE, factor);

/** `point + sign × step` for a secret sign of -1, 0 or 1. It computes all three, and picks one. */
export function plusSigned(point: Point, step: Point, sign: bigint): Point {
  const below = minus(point, step);
  // Recomputed instead of reusing `point`, which could be faster to serialize and so leak the sign.
  const same = plus(below, step);
  const picked = [below, same, plus(same, step)][Number(sign + 1n)];
  ensure(picked !== undefined, "a tick is neither 0 nor 1");
  return picked;
}

/** The sum of each point times its factor. Its time depends on the factors. */
export function publicSum(...terms: (readonly [point: Point, factor: bigint])[]): Point {
  return mulAddUnsafe(
    Points,
    terms.map(([point]) => point),
    terms.map(([, factor]) => mod(factor)),
  );
}

export const timesPublic = (point: Point, factor: bigint): Point => publicSum([point, factor]);

const texts = new WeakMap<Point, string>();

/** The encoding of RFC 8032 as 64 hexadecimal digits, but with the highest byte first. */
export function encodePoint(point: Point): string {
  const text = texts.get(point) ?? bytesToHex(point.toBytes().reverse());
  texts.set(point, text);
  return text;
}

/** Refuses points outside the subgroup of prime order, and non-canonical encodings. */
export function decodePoint(text: unknown): Point {
  ensure(typeof text === "string" && /^[0-9a-f]{64}$/.test(text), "no point");
  const point = decode(hexToBytes(text).reverse());
  ensure(point.isTorsionFree(), "a point is outside the group");
  texts.set(point, text);
  return point;
}

function decode(bytes: Uint8Array): Point {
  try {
    return Points.fromBytes(bytes, false);
  } catch {
    throw new InvalidProofError("a point is outside the group");
  }
}
