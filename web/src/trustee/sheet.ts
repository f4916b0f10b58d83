// Formats and parses a trustee's recovery sheet, the printed backup of the code from which their keys are derived:
// docs/formats/secret-ballots.md.

import { BASE58, base58 } from "../secret/proofs";
import { storedValues, storeValue } from "./device-store";
import { TrusteeMemory } from "./trustee-memory";

const BASE32 = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/**
 * The most decrypted votes listed on a sheet. More do not fit in a QR code, and old votes cannot be decrypted anyway.
 */
const MAX_OPENED = 10;

/** A recovery sheet: the trustee's code (a seed of 22 characters), and the facts that the device remembered. */
export interface TrusteeSheet {
  code: string;
  facts: readonly string[];
}

const numberOf = (text: string, digits: string) =>
  [...text].reduce((so, digit) => so * BigInt(digits.length) + BigInt(digits.indexOf(digit)), 0n);

/** Re-encodes the Base58 code as 26 case-insensitive Base32 characters. */
function toBase32(code: string): string {
  const number = numberOf(code, BASE58);
  return Array.from({ length: 26 }, (_, i) => BASE32[Number((number >> BigInt(5 * (25 - i))) & 31n)]).join("");
}

export const formatCode = (code: string): string => toBase32(code).replace(/.{4}(?=.)/g, "$&-");

/** The link in the QR code. Browsers do not send what follows the `#`. */
export function sheetLink(origin: string, code: string): string {
  const { group, logKey, facts } = new TrusteeMemory(code);
  const opened = facts.filter((fact) => fact.startsWith("o")).slice(0, MAX_OPENED);
  return `${origin}/trustee#${[toBase32(code), group && `g${group}`, logKey && `k${logKey}`, ...opened].filter(Boolean).join(".")}`;
}

/** Reads a typed code, the link of a sheet, or the whole text of one; null if it has no code. */
export function readSheet(text: string): TrusteeSheet | null {
  const [, linked, facts = ""] = /\/trustee#([0-9A-Z]{26})((?:\.[gko][0-9a-f]+)*)/.exec(text) ?? [];
  const code = (linked ?? text)
    .split(/[\r\n]/)
    .map(codeIn)
    .find(Boolean);
  return code ? { code, facts: facts.split(".").slice(1) } : null;
}

const digitsIn = (typed: string) =>
  typed
    .replace(/[\s\u2010-\u2015-]/g, "")
    .toUpperCase()
    .replace(/[IL]/g, "1")
    .replaceAll("O", "0");

/** Whether someone has typed at least the first four characters of a code. */
export const isStartOfCode = (code: string, typed: string): boolean =>
  digitsIn(typed).length >= 4 && toBase32(code).startsWith(digitsIn(typed));

function codeIn(line: string): string | null {
  const typed = line.replace(/[\s\u2010-\u2015-]/g, "");
  if (/^[1-9A-HJ-NP-Za-km-z]{22}$/.test(typed)) {
    return typed;
  }
  const digits = digitsIn(line);
  return /^[0-9A-E][0-9A-HJKMNP-TV-Z]{25}$/.test(digits) ? base58(numberOf(digits, BASE32)) : null;
}

/** Keeps a sheet on this device. Without an account, it is tried for every account that signs in here. */
export function storeSheet({ code, facts }: TrusteeSheet, userId = "guest"): void {
  storeValue(`codes/${userId}`, code);
  new TrusteeMemory(code).restore(facts);
}

/** The codes that this device has for an account. */
export const storedCodesOf = (userId: string): string[] => [
  ...storedValues(`codes/${userId}`),
  ...storedValues("codes/guest"),
];
