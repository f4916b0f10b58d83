// Normalizes names for searching, and shortens wallet addresses.

/** A name without case and accents, to compare it as the platform does. */
export function foldName(name: string): string {
  return name.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
}

export const isAddress = (text: unknown): text is string => typeof text === "string" && /^0x[\da-fA-F]{40}$/.test(text);

/** "0xf39f…2266", always in lower case. Any other name stays as it is. */
export function shortAddress(name: string): string {
  return isAddress(name) ? `${name.slice(0, 6)}…${name.slice(-4)}`.toLowerCase() : name;
}

/** Only the id of a wallet's account is a UUID of version 8. */
export const isWalletId = (id: string): boolean => id[14] === "8";
