// The group Ed25519 (RFC 8032, 5.1), written as Belenios writes it. Tests compare it with @noble/curves.
// BigInt does not take constant time; the sequence of steps does not depend on a secret.
import { ensure } from "./invalid-proof";

const P = 2n ** 255n - 19n;
export const ORDER = 2n ** 252n + 27742317777372353535851937790883648493n;

/** Extended coordinates. They can be negative. */
export type Point = readonly [x: bigint, y: bigint, z: bigint, t: bigint];

export const mod = (number: bigint, by = ORDER): bigint => ((number % by) + by) % by;

export function invert(number: bigint, by = ORDER): bigint {
  let [rest, next, factor, nextFactor] = [mod(number, by), by, 1n, 0n];
  while (next !== 0n) {
    const times = rest / next;
    [rest, next, factor, nextFactor] = [next, rest - times * next, nextFactor, factor - times * nextFactor];
  }
  return mod(factor, by);
}

function power(base: bigint, exponent: bigint): bigint {
  return [...exponent.toString(2)].reduce((so, bit) => (((so * so) % P) * (bit === "1" ? base : 1n)) % P, 1n);
}

const D = mod(-121665n * invert(121666n, P), P);
const ROOT_OF_MINUS_ONE = power(2n, (P - 1n) / 4n);
export const ZERO: Point = [0n, 1n, 1n, 0n];
export const BASE = onCurve((4n * invert(5n, P)) % P, 0n);

export function plus(one: Point, other: Point): Point {
  const a = ((one[1] - one[0]) * (other[1] - other[0])) % P;
  const b = ((one[1] + one[0]) * (other[1] + other[0])) % P;
  const c = (2n * D * one[3] * other[3]) % P;
  const d = (2n * one[2] * other[2]) % P;
  return joined(b - a, d - c, d + c, b + a);
}

export const minus = (one: Point, [x, y, z, t]: Point): Point => plus(one, [-x, y, z, -t]);

function twice([x, y, z]: Point): Point {
  const [a, b] = [(x * x) % P, (y * y) % P];
  return joined((-2n * x * y) % P, (2n * z * z + a - b) % P, a - b, a + b);
}

const joined = (e: bigint, f: bigint, g: bigint, h: bigint): Point => [
  (e * f) % P,
  (g * h) % P,
  (f * g) % P,
  (e * h) % P,
];

/** 1, 16, 256 … times a point. Most points are multiplied several times. */
const powers = new WeakMap<Point, Point[]>();

function powersOf(point: Point): Point[] {
  const all = powers.get(point) ?? [point];
  powers.set(point, all);
  while (all.length < 64) {
    all.push(twice(twice(twice(twice(all.at(-1) as Point)))));
  }
  return all;
}

/** Yao's method: adds up the powers that have the same hexadecimal digit, and then weighs these sums. */
export function times(point: Point, factor: bigint): Point {
  const digits = mod(factor).toString(16).padStart(64, "0");
  const sums = new Array<Point>(16).fill(ZERO);
  powersOf(point).forEach((one, i) => {
    const digit = Number.parseInt(digits.charAt(63 - i), 16);
    sums[digit] = plus(sums[digit] as Point, one);
  });
  let [above, all] = [ZERO, ZERO];
  for (const sum of sums.slice(1).reverse()) {
    above = plus(above, sum);
    all = plus(all, above);
  }
  return all;
}

/** For a factor from -127 to 127, such as a number of ticks. */
export function timesFew(point: Point, factor: bigint): Point {
  ensure(factor * factor < 128n * 128n, "too many ticks");
  // In two's complement, the highest bit counts -128.
  const bit = (place: bigint) => ((factor >> place) & 1n ? point : ZERO);
  return [6n, 5n, 4n, 3n, 2n, 1n, 0n].reduce((so, place) => plus(twice(so), bit(place)), minus(ZERO, bit(7n)));
}

export const ofBase = (factor: bigint): Point => times(BASE, factor);

export const sumOf = (points: readonly Point[]): Point => points.reduce(plus);

const texts = new WeakMap<Point, string>();

/** 64 hexadecimal digits, the highest byte first. */
export function write(point: Point): string {
  let text = texts.get(point);
  if (text === undefined) {
    const scale = invert(point[2], P);
    text = (mod(point[1] * scale, P) | ((mod(point[0] * scale, P) & 1n) << 255n)).toString(16).padStart(64, "0");
    texts.set(point, text);
  }
  return text;
}

/** Refuses points of small order, and second spellings. */
export function read(text: unknown): Point {
  ensure(typeof text === "string" && /^[0-9a-f]{64}$/.test(text), "no point");
  const number = BigInt(`0x${text}`);
  const point = onCurve(BigInt.asUintN(255, number), number >> 255n);
  const [x, y, z] = plus(times(point, -1n), point);
  ensure(write(point) === text && x === 0n && (y - z) % P === 0n, "a point is outside the group");
  return point;
}

function onCurve(y: bigint, sign: bigint): Point {
  const square = mod((y * y - 1n) * invert(D * y * y + 1n, P), P);
  const guess = power(square, (P + 3n) / 8n);
  const root = (guess * guess) % P === square ? guess : (guess * ROOT_OF_MINUS_ONE) % P;
  ensure((root * root) % P === square, "a point is outside the group");
  const x = (root & 1n) === sign ? root : mod(-root, P);
  return [x, y, 1n, (x * y) % P];
}
