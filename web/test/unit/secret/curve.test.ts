// Compares our arithmetic of Ed25519 with an audited library.
import { createHash } from "node:crypto";
import { ED25519_TORSION_SUBGROUP, ed25519 } from "@noble/curves/ed25519.js";
import { expect, it } from "vitest";
import { minus, ORDER, ofBase, plus, read, times, timesFew, write } from "../../../src/crypto/curve";
import { InvalidProofError } from "../../../src/crypto/invalid-proof";

const { Point } = ed25519;
const textOf = (point) => Buffer.from(point.toBytes()).reverse().toString("hex");
const seeded = (i) => createHash("sha256").update(`curve ${i}`).digest("hex");
const FACTORS = [
  0n,
  1n,
  2n,
  15n,
  16n,
  ORDER - 1n,
  ...Array.from({ length: 40 }, (_, i) => BigInt(`0x${seeded(i)}`) % ORDER),
];

it("multiplies, adds and subtracts as the library does", () => {
  FACTORS.forEach((factor, i) => {
    const other = FACTORS[(i + 7) % FACTORS.length];
    const [theirs, theirOther] = [factor, other].map((one) => Point.BASE.multiplyUnsafe(one));
    const ours = read(textOf(theirs));

    expect(
      [ofBase(factor), times(ours, other), plus(ours, ofBase(other)), minus(ours, ofBase(other))].map(write),
    ).toEqual([theirs, theirs.multiplyUnsafe(other), theirs.add(theirOther), theirs.subtract(theirOther)].map(textOf));
  });
});

it("multiplies by every small factor as the library does, and by no other", () => {
  const point = ofBase(FACTORS[9]);
  for (let factor = -127n; factor < 128n; factor++) {
    expect(write(timesFew(point, factor))).toBe(
      textOf(Point.BASE.multiplyUnsafe((FACTORS[9] * (factor + ORDER)) % ORDER)),
    );
  }
  expect(() => timesFew(point, 128n)).toThrow(InvalidProofError);
});

it("reads exactly the texts that the library finds in the group", () => {
  const accepts = (check) => (text) => {
    try {
      return !!check(text);
    } catch {
      return false;
    }
  };
  const texts = Array.from({ length: 200 }, (_, i) => seeded(i));
  const inGroup = texts.filter(accepts((text) => Point.fromBytes(Buffer.from(text, "hex").reverse()).isTorsionFree()));

  expect(inGroup.length).toBeGreaterThan(3);
  expect(texts.filter(accepts(read))).toEqual(inGroup);
});

it("refuses points with a part of small order, and second spellings", () => {
  const small = ED25519_TORSION_SUBGROUP.map((hex) => Point.fromHex(hex)).filter((point) => !point.is0());
  const zeros = [2n ** 255n - 18n, 2n ** 255n + 1n].map((number) => number.toString(16));

  for (const text of [...small.map(textOf), ...small.map((point) => textOf(point.add(Point.BASE))), ...zeros]) {
    expect(() => read(text), text).toThrow(InvalidProofError);
  }
});
