// Checks a signature (RFC 8032, 5.1.7) in browsers whose Web Crypto has no Ed25519.
import { minus, ORDER, ofBase, read, times, write } from "../../crypto/curve";
import { toHex } from "../../crypto/sha256";

const highestFirst = (bytes: Uint8Array) => toHex(bytes.slice().reverse());

export async function verifyEd25519(key: Uint8Array, signature: Uint8Array, message: Uint8Array): Promise<boolean> {
  const commitment = signature.slice(0, 32);
  const response = BigInt(`0x0${highestFirst(signature.slice(32))}`);
  // compat api.Crypto.subtle: the page that checks results asks canHash() first.
  const hash = await crypto.subtle.digest("SHA-512", new Uint8Array([...commitment, ...key, ...message]));
  const challenge = BigInt(`0x${highestFirst(new Uint8Array(hash))}`);
  return (
    signature.length === 64 &&
    response < ORDER &&
    write(minus(ofBase(response), times(read(highestFirst(key)), challenge))) === highestFirst(commitment)
  );
}
