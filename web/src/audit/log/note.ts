// Signed notes and checkpoints of the public log: docs/formats/log.md.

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

/** Whether one of the keys that are named like its origin has signed it; null if this browser cannot tell. */
export function isCheckpointSigned({ origin, note }: Checkpoint, keys: readonly string[]): Promise<boolean | null> {
  const end = note.lastIndexOf("\n\n");
  const start = `— ${origin} `;
  const lines = note.slice(end + 2).split("\n");
  const signatures = lines.filter((line) => line.startsWith(start)).map((line) => line.slice(start.length));
  return isSigned(note.slice(0, end + 1), origin, signatures, keys);
}

/** The same for the text of a receipt. */
export function isReceiptSigned(receipt: string, signature: string, keys: readonly string[]): Promise<boolean | null> {
  return isSigned(`${receipt}\n`, "rechain-dao/receipts", [signature], keys);
}

async function isSigned(
  text: string,
  name: string,
  signatures: readonly string[],
  keys: readonly string[],
): Promise<boolean | null> {
  // A key is its name, eight digits of its id, and a byte for its type before the key itself.
  for (const key of keys.filter((one) => one.startsWith(`${name}+`))) {
    for (const signature of signatures) {
      try {
        const bytes = fromBase64(key.slice(name.length + 10)).slice(1);
        // compat api.Crypto.subtle: the page that checks results asks canHash() first.
        const { subtle } = crypto;
        const imported = await subtle.importKey("raw", bytes, "Ed25519", false, ["verify"]);
        if (await subtle.verify("Ed25519", imported, fromBase64(signature).slice(4), new TextEncoder().encode(text))) {
          return true;
        }
      } catch (failure) {
        if ((failure as Error).name === "NotSupportedError") {
          return null;
        }
      }
    }
  }
  return false;
}
