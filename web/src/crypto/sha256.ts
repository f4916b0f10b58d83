// SHA-256 by Web Crypto.

export type Hash = Uint8Array<ArrayBuffer>;

/** Browsers have SHA-256 only on https and localhost. */
export function canHash(): boolean {
  return typeof crypto.subtle !== "undefined";
}

/** The SHA-256 of a text or of bytes, in hexadecimal digits. */
export async function sha256Hex(content: string | Uint8Array<ArrayBuffer>): Promise<string> {
  return toHex(await digest(typeof content === "string" ? new TextEncoder().encode(content) : content));
}

export async function digest(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array<ArrayBuffer>> {
  // compat api.Crypto.subtle: the page that checks results asks canHash() first.
  return new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
}

export function fromHex(text: string): Hash {
  return Uint8Array.from(text.match(/../g) ?? [], (digits) => Number.parseInt(digits, 16));
}

export function toHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}
