// Tests how points are written and read, and which signatures browsers without Ed25519 accept.
import { createHash, createPublicKey, verify } from "node:crypto";
import { ED25519_TORSION_SUBGROUP, ed25519 } from "@noble/curves/ed25519.js";
import { bytesToNumberLE, numberToBytesLE } from "@noble/curves/utils.js";
import { expect, it } from "vitest";
import { verifyEd25519 } from "../../../src/audit/log/ed25519";
import {
  BASE,
  decodePoint,
  encodePoint,
  mod,
  ORDER,
  type Point,
  timesBase,
  timesPublic,
  ZERO,
} from "../../../src/crypto/curve";
import { InvalidProofError } from "../../../src/crypto/invalid-proof";

const BASE_TEXT = `${"66".repeat(31)}58`;
const SMALL = ED25519_TORSION_SUBGROUP.map((hex) => ed25519.Point.fromHex(hex)).filter((point) => !point.is0());
const textOf = (number: bigint) => number.toString(16).padStart(64, "0");

it("writes and reads points as Belenios does, with the sign of x in the first digit", () => {
  const points = [BASE, BASE.negate(), ZERO];
  const texts = [BASE_TEXT, `e6${BASE_TEXT.slice(2)}`, textOf(1n)];

  expect(points.map(encodePoint)).toEqual(texts);
  expect(texts.map((text, i) => decodePoint(text).equals(points[i] as Point))).toEqual([true, true, true]);
});

it.each([0n, -1n, ORDER, ORDER + 1n])("takes the factor %i modulo the order", (factor) => {
  const expected = encodePoint(ed25519.Point.BASE.multiplyUnsafe((factor + ORDER) % ORDER));

  expect([timesBase(factor), timesPublic(BASE, factor)].map(encodePoint)).toEqual([expected, expected]);
});

it.each([
  ["points of small order", SMALL.map(encodePoint)],
  ["points with a part of small order", SMALL.map((point) => encodePoint(point.add(BASE)))],
  ["non-canonical encodings of zero", [2n ** 255n - 18n, 2n ** 255n + 1n].map(textOf)],
  ["numbers that are not on the curve", [textOf(2n)]],
  ["other forms", [`E6${BASE_TEXT.slice(2)}`, "1", `00${BASE_TEXT}`, `${BASE_TEXT}\n`, [BASE_TEXT], null]],
])("refuses %s", (_, texts) => {
  for (const text of texts) {
    expect(() => decodePoint(text), String(text)).toThrow(InvalidProofError);
  }
});

it("accepts the signatures that Web Crypto accepts, also if their signer bends them", () => {
  const [secret, nonce, message] = [12_345n, 67_890n, Buffer.from("a checkpoint")];
  const key = timesBase(secret).toBytes();
  const signWith = (torsion: Point, excess = 0n) => {
    const commitment = timesBase(nonce).add(torsion).toBytes();
    const challenge = bytesToNumberLE(createHash("sha512").update(commitment).update(key).update(message).digest());
    return Buffer.concat([commitment, numberToBytesLE(mod(nonce + challenge * secret) + excess, 32)]);
  };
  const signatures = [signWith(ZERO), signWith(ZERO, 1n), signWith(ZERO, ORDER), ...SMALL.map((one) => signWith(one))];
  const jwk = { kty: "OKP", crv: "Ed25519", x: Buffer.from(key).toString("base64url") };
  const accepts = (signature: Uint8Array) => {
    try {
      return verifyEd25519(key, signature, message);
    } catch {
      return false;
    }
  };

  expect(signatures.filter(accepts)).toEqual(signatures.slice(0, 1));
  expect(signatures.map(accepts)).toEqual(
    signatures.map((one) => verify(null, message, createPublicKey({ key: jwk, format: "jwk" }), one)),
  );
});
