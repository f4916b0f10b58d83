// Checks a signature (RFC 8032, 5.1.7) in browsers whose Web Crypto has no Ed25519.
import { ed25519 } from "@noble/curves/ed25519.js";
import { decodePoint } from "../../crypto/curve";
import { toHex } from "../../crypto/sha256";

/** Throws if the key or signature is malformed. */
export function verifyEd25519(key: Uint8Array, signature: Uint8Array, message: Uint8Array): boolean {
  // The library ignores small-order components, which would let it accept a signature that Java rejects.
  for (const point of [key, signature.subarray(0, 32)]) {
    decodePoint(toHex(Uint8Array.from(point).reverse()));
  }
  return ed25519.verify(signature, message, key, { zip215: false });
}
