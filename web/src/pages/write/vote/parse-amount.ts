/**
 * Parses a whole number such as "10,000", "10.000", "10 000" or "١٠٠٠٠". Returns null for anything else, so that
 * "10.50" does not become 1050.
 */
export function parseAmount(typed: string): string | null {
  const plain = typed.trim().replace(/[٠-٩]/g, (digit) => String(digit.charCodeAt(0) - 0x660));
  if (!/^(\d+|\d{1,3}([\s.,'’٬]\d{3})+)$/.test(plain)) {
    return null;
  }
  return plain.replace(/\D/g, "").replace(/^0+(?=\d)/, "");
}
