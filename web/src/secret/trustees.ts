// Checks the public keys of trustees: Belenios 3.3.0, sections 4.5 to 4.7.

import { decodePoint, encodePoint, type Point, plus, sumOf, timesPublic } from "../crypto/curve";
import { ensure } from "../crypto/invalid-proof";
import { sha256Hex } from "../crypto/sha256";
import { checkSigned, type Proof } from "./proofs";

export interface SignedMessage {
  message: string;
  signature: Proof;
}

export interface ProvenKey {
  pok: Proof;
  public_key: string;
  signature?: Proof;
}

/** A group whose certificates are checked. */
export interface Ceremony {
  threshold: number;
  certs: readonly SignedMessage[];
  keys: readonly { verification: Point; encryption: Point }[];
}

/** Trustees of whom `threshold` must decrypt. `key` is their part of the election's key. */
export interface Group {
  threshold: number;
  keys: readonly Point[];
  key: Point;
  /** Empty for the server's group. */
  certs: readonly SignedMessage[];
  fingerprint: string;
}

/** The fingerprint that trustees read aloud to each other to compare their group. */
export async function groupFingerprint(certs: readonly SignedMessage[]): Promise<string> {
  return (await sha256Hex(certs.map(({ message }) => message).join("\n"))).slice(0, 32);
}

export const signedContext = (message: string): string => `sigmsg|${message}|`;

export const keyContext = (key: string): string => `pok|Ed25519|${key}|`;

export const seatOf = (size: number, threshold: number, index: number) => ({
  group: "Ed25519",
  size,
  threshold,
  index,
});

/** The message that a trustee signs to confirm the group's members. */
export const agreementMessage = ({ certs }: Ceremony, coefexps: readonly string[]): string =>
  `certs_sig|${JSON.stringify({ certs, coefexps })}`;

/** Verifies that `key` signed the message, and returns the message. Throws otherwise. */
export async function verifiedMessage(key: Point, { message, signature }: SignedMessage): Promise<string> {
  await checkSigned(signature, key, signedContext(message));
  return message;
}

export async function checkCertificates(threshold: number, sent: readonly SignedMessage[]): Promise<Ceremony> {
  ensure(threshold >= 1 && threshold <= sent.length, "a group needs more trustees than it has");
  const keys = sent.map(async (cert, i) => {
    const { context, verification, encryption } = JSON.parse(cert.message);
    await verifiedMessage(decodePoint(verification), cert);
    ensure(
      JSON.stringify(context) === JSON.stringify(seatOf(sent.length, threshold, i + 1)),
      "a certificate of another seat",
    );
    return { verification: decodePoint(verification), encryption: decodePoint(encryption) };
  });
  const certs = sent.map(({ message, signature: { challenge, response } }) => ({
    message,
    signature: { challenge, response },
  }));
  return { threshold, certs, keys: await Promise.all(keys) };
}

/** The coefficients of a trustee's polynomial, each times the base point. */
export async function checkCoefficients(
  ceremony: Ceremony,
  signer: Point,
  signed: SignedMessage,
  signature: Proof,
): Promise<Point[]> {
  const coefexps: string[] = JSON.parse(await verifiedMessage(signer, signed)).coefexps;
  ensure(coefexps.length === ceremony.threshold, "a polynomial has the wrong degree");
  await verifiedMessage(signer, { message: agreementMessage(ceremony, coefexps), signature });
  return coefexps.map(decodePoint);
}

export function evaluatePolynomial(index: number, coefficients: readonly Point[]): Point {
  return coefficients.reduceRight((value, coefficient) => plus(timesPublic(value, BigInt(index)), coefficient));
}

/**
 * Verifies the key holders and returns their groups: the server, then the space's trustees if it has any. Belenios
 * allows any list, but a further group, or a key that is listed twice, could cancel out the real trustees' key.
 */
export async function checkTrustees(text: string, electionKey: Point): Promise<Group[]> {
  const list: [string, ProvenKey & Parameters][] = JSON.parse(text);
  const [server, ofSpace] = list;
  const kinds = list.map(([kind]) => kind).join();
  ensure(server !== undefined && (kinds === "Single" || kinds === "Single,Pedersen"), "other groups hold the key");
  const key = await checkKey(server[1]);
  const groups = [
    { threshold: 1, keys: [key], key, certs: [], fingerprint: "" },
    ...(ofSpace ? [await checkGroup(ofSpace[1])] : []),
  ];
  const all = groups.flatMap(({ keys }) => keys.map(encodePoint));
  ensure(new Set(all).size === all.length, "a key is listed twice");
  ensure(
    encodePoint(sumOf(groups.map((group) => group.key))) === encodePoint(electionKey),
    "the key is not that of the trustees",
  );
  return groups;
}

async function checkKey({ pok, public_key }: ProvenKey): Promise<Point> {
  const key = decodePoint(public_key);
  await checkSigned(pok, key, keyContext(public_key));
  return key;
}

interface Parameters {
  threshold: number;
  certs: SignedMessage[];
  coefexps: SignedMessage[];
  signatures: Proof[];
  verification_keys: Required<ProvenKey>[];
}

async function checkGroup({ threshold, certs, coefexps, signatures, verification_keys }: Parameters): Promise<Group> {
  const ceremony = await checkCertificates(threshold, certs);
  const polynomials = await Promise.all(
    ceremony.keys.map(({ verification }, i) =>
      checkCoefficients(ceremony, verification, coefexps[i] as SignedMessage, signatures[i] as Proof),
    ),
  );
  const keys = ceremony.keys.map(async ({ verification }, i) => {
    const proven = verification_keys[i] as Required<ProvenKey>;
    await verifiedMessage(verification, { message: proven.public_key, signature: proven.signature });
    ensure(
      encodePoint(sumOf(polynomials.map((one) => evaluatePolynomial(i + 1, one)))) === proven.public_key,
      "a share does not fit its group",
    );
    return checkKey(proven);
  });
  return {
    threshold,
    certs,
    fingerprint: await groupFingerprint(certs),
    keys: await Promise.all(keys),
    key: sumOf(polynomials.map((one) => evaluatePolynomial(0, one))),
  };
}
