// Parses the public log's checkpoints, and verifies the signatures of checkpoints and receipts: docs/formats/log.md.
import { sha256Hex } from "../../crypto/sha256";

type Bytes = Uint8Array<ArrayBuffer>;

/** A checkpoint, with the signed note that it was read from. */
export interface Checkpoint {
  origin: string;
  size: number;
  /** In Base64. */
  root: string;
  note: string;
}

export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
}

export function toBase64(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes));
}

/** Reads a checkpoint without checking its signatures. Throws a `SyntaxError` for another form. */
export function parseCheckpoint(note: string): Checkpoint {
  const [, origin, size, root] = /^(.+)\n(0|[1-9]\d{0,14})\n([\w+/]{43}=)\n/.exec(note) ?? [];
  if (origin === undefined || root === undefined) {
    throw new SyntaxError("This is no checkpoint");
  }
  return { origin, size: Number(size), root, note };
}

/** The fingerprint of the key that signed the checkpoint; null if none did. Only keys named after its origin count. */
export async function signerOf({ origin, note }: Checkpoint, keys: readonly string[]): Promise<string | null> {
  const end = note.lastIndexOf("\n\n");
  const start = `— ${origin} `;
  const lines = note.slice(end + 2).split("\n");
  const signatures = lines.filter((line) => line.startsWith(start)).map((line) => line.slice(start.length));
  const key = await findSigner(note.slice(0, end + 1), origin, signatures, keys);
  return key && (await sha256Hex(key)).slice(0, 32);
}

export async function isReceiptSigned(receipt: string, signature: string, keys: readonly string[]): Promise<boolean> {
  return (await findSigner(`${receipt}\n`, "rechain-dao/receipts", [signature], keys)) !== null;
}

/** A fingerprint in groups of four, as people compare it. */
export const formatFingerprint = (digits: string): string => digits.replace(/.{4}(?=.)/g, "$&-");

/** Parses a fingerprint as people type it; null if it is malformed. */
export function parseFingerprint(typed: string): string | null {
  const digits = typed.replace(/[\s-]/g, "").toLowerCase();
  return /^[0-9a-f]{32}$/.test(digits) ? digits : null;
}

async function findSigner(
  text: string,
  name: string,
  signatures: readonly string[],
  keys: readonly string[],
): Promise<Bytes | null> {
  // A key is written as `name+id+base64`. The id has eight digits, and the first decoded byte is the key's type.
  for (const key of keys.filter((one) => one.startsWith(`${name}+`))) {
    for (const signature of signatures) {
      try {
        const bytes = fromBase64(key.slice(name.length + 10)).slice(1);
        if (await verifies(bytes, fromBase64(signature).slice(4), new TextEncoder().encode(text))) {
          return bytes;
        }
      } catch {
        // Skips a malformed key or signature.
      }
    }
  }
  return null;
}

async function verifies(key: Bytes, signature: Bytes, message: Bytes): Promise<boolean> {
  // compat api.Crypto.subtle: the page that checks results asks canHash() first.
  const { subtle } = crypto;
  const imported = await subtle.importKey("raw", key, "Ed25519", false, ["verify"]).catch(() => null);
  return imported
    ? subtle.verify("Ed25519", imported, signature, message)
    : (await import("./ed25519")).verifyEd25519(key, signature, message);
}
