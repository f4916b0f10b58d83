// Derives a trustee's keys from their secret 22-character code, and builds their message for each round of the
// distributed key generation (the ceremony): certificate, polynomial and share.

import { decodePoint, encodePoint, minus, mod, type Point, plus, times, timesBase } from "../crypto/curve";
import { ensure } from "../crypto/invalid-proof";
import { digest, fromHex, toHex } from "../crypto/sha256";
import { base58, hashScalar, type Proof, parseScalar, randomScalar, sign } from "../secret/proofs";
import {
  agreementMessage,
  type Ceremony,
  checkCertificates,
  checkCoefficients,
  evaluatePolynomial,
  type Group,
  groupFingerprint,
  keyContext,
  type SignedMessage,
  seatOf,
  signedContext,
  verifiedMessage,
} from "../secret/trustees";
import { TrusteeMemory } from "./trustee-memory";

/** The group as the API shows it, and the trustee's seat in it, from 1. */
export interface TrusteeSeat {
  index: number;
  size: number;
  threshold: number;
  certificates: readonly string[];
  polynomials: readonly string[];
}

interface Polynomial {
  polynomial: string;
  secrets: string[];
  coefexps: SignedMessage;
  signature: Proof;
}

export const newTrusteeCode = (): string => base58(randomScalar());

export class TrusteeKeys {
  private constructor(
    private readonly signing: bigint,
    private readonly receiving: bigint,
    readonly memory: TrusteeMemory,
  ) {}

  static async of(code: string): Promise<TrusteeKeys> {
    return new TrusteeKeys(await hashScalar(`sk|${code}`), await hashScalar(`dk|${code}`), new TrusteeMemory(code));
  }

  /** Whether the certificate at the trustee's position was made with this code. */
  isOf({ certificates, index }: TrusteeSeat): boolean {
    return this.isIn({ certs: certificates.slice(index - 1, index).map((one) => JSON.parse(one)) });
  }

  isIn({ certs }: Pick<Group, "certs">): boolean {
    return certs.some(({ message }) => JSON.parse(message).verification === encodePoint(timesBase(this.signing)));
  }

  async certificate({ size, threshold, index }: TrusteeSeat): Promise<string> {
    ensure(
      Number.isInteger(size) && [threshold, index].every((one) => Number.isInteger(one) && one >= 1 && one <= size),
      "the group has no such seat",
    );
    ensure(threshold * 2 > size, "two halves of the group could each open other totals");
    const keys = {
      verification: encodePoint(timesBase(this.signing)),
      encryption: encodePoint(timesBase(this.receiving)),
    };
    return JSON.stringify(await this.sign(JSON.stringify({ context: seatOf(size, threshold, index), ...keys })));
  }

  /** Makes a secret polynomial, and encrypts its value for each trustee to that trustee's key. */
  async polynomial(place: TrusteeSeat): Promise<string> {
    const ceremony = await this.ceremonyOf(place);
    const coefficients = Array.from({ length: place.threshold }, randomScalar);
    const coefexps = coefficients.map((one) => encodePoint(timesBase(one)));
    const at = (index: number) => String(mod(coefficients.reduceRight((value, one) => value * BigInt(index) + one)));
    const sent: Polynomial = {
      polynomial: await this.send(timesBase(this.receiving), { polynomial: coefficients.map(String) }),
      secrets: await Promise.all(
        ceremony.keys.map(({ encryption }, i) => this.send(encryption, { secret: at(i + 1) })),
      ),
      coefexps: await this.sign(JSON.stringify({ coefexps })),
      signature: (await this.sign(agreementMessage(ceremony, coefexps))).signature,
    };
    return JSON.stringify(sent);
  }

  /**
   * Computes the trustee's key share: the sum of the received values. The server stores it encrypted, along with the
   * log key.
   */
  async share(place: TrusteeSeat, logKey: string): Promise<string> {
    const ceremony = await this.ceremonyOf(place);
    let share = 0n;
    for (const [i, { verification }] of ceremony.keys.entries()) {
      const { secrets, coefexps, signature }: Polynomial = JSON.parse(place.polynomials[i] ?? "");
      const coefficients = await checkCoefficients(ceremony, verification, coefexps, signature);
      const value = parseScalar((await this.receive(verification, secrets[place.index - 1] ?? "")).secret);
      ensure(
        encodePoint(timesBase(value)) === encodePoint(evaluatePolynomial(place.index, coefficients)),
        "a trustee has sent a wrong secret",
      );
      share = mod(share + value);
    }
    const key = encodePoint(timesBase(share));
    ensure((this.memory.logKey ?? logKey) === logKey, "this code has finished under another key of the log");
    // The server could present a second share's proof as its own, and so cancel this trustee's part of the key.
    ensure(this.memory.logKey === undefined || this.memory.shareKey === key, "this code has made another share");
    this.memory.rememberShareKey(key);
    this.memory.rememberLogKey(logKey);
    return JSON.stringify({
      private_key: await this.send(timesBase(this.receiving), { log_key: logKey, decryption_key: String(share) }),
      public_key: {
        pok: await sign(share, keyContext(key)),
        public_key: key,
        signature: (await this.sign(key)).signature,
      },
    });
  }

  /** Decrypts a stored share to its secret and, if present, the log key. Rejects if it belongs to another code. */
  async open(share: string): Promise<{ secret: bigint; logKey: string | undefined }> {
    const { decryption_key, log_key } = await this.receive(timesBase(this.signing), share);
    return { secret: parseScalar(decryption_key), logKey: log_key };
  }

  /** Verifies the group's certificates and stores its fingerprint, because a code may take part in only one group. */
  private async ceremonyOf(place: TrusteeSeat): Promise<Ceremony> {
    ensure(this.isOf(place) && place.certificates.length === place.size, "the certificates are of another group");
    const ceremony = await checkCertificates(
      place.threshold,
      place.certificates.map((one) => JSON.parse(one)),
    );
    const group = await groupFingerprint(ceremony.certs);
    ensure((this.memory.group ?? group) === group, "this code has signed another list of trustees");
    this.memory.rememberGroup(group);
    return ceremony;
  }

  private async sign(message: string): Promise<SignedMessage> {
    return { message, signature: await sign(this.signing, signedContext(message)) };
  }

  private async send(recipient: Point, message: object): Promise<string> {
    const signed = await this.sign(
      JSON.stringify({ recipient: encodePoint(recipient), message: JSON.stringify(message) }),
    );
    const [random, key] = [randomScalar(), timesBase(randomScalar())];
    const alpha = encodePoint(timesBase(random));
    const data = await aes("encrypt", key, alpha, bytesOf(JSON.stringify(signed)));
    return JSON.stringify({
      algorithm: "AES-GCM",
      alpha,
      beta: encodePoint(plus(times(recipient, random), key)),
      data: toHex(data),
    });
  }

  private async receive(sender: Point, encrypted: string): Promise<Record<string, string | undefined>> {
    const { alpha, beta, data } = JSON.parse(encrypted);
    const plain = await aes(
      "decrypt",
      minus(decodePoint(beta), times(decodePoint(alpha), this.receiving)),
      alpha,
      fromHex(data),
    );
    const { recipient, message } = JSON.parse(
      await verifiedMessage(sender, JSON.parse(new TextDecoder().decode(plain))),
    );
    ensure(recipient === encodePoint(timesBase(this.receiving)), "a message is for another trustee");
    return JSON.parse(message);
  }
}

const bytesOf = (text: string) => new TextEncoder().encode(text);

async function aes(
  use: "encrypt" | "decrypt",
  point: Point,
  alpha: string,
  input: Uint8Array<ArrayBuffer>,
): Promise<Uint8Array> {
  // compat api.Crypto.subtle: the pages of trustees ask canHash() first.
  const { subtle } = crypto;
  const key = await subtle.importKey("raw", await digest(bytesOf(`key|${encodePoint(point)}`)), "AES-GCM", false, [
    use,
  ]);
  return new Uint8Array(await subtle[use]({ name: "AES-GCM", iv: await digest(bytesOf(`iv|${alpha}`)) }, key, input));
}
