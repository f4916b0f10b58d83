/**
 * Serializes a value as canonical JSON (RFC 8785), the form that is hashed: sorted keys, no whitespace. JavaScript
 * already writes numbers and strings as the standard requires.
 */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) {
    return `[${value.map(canonicalJson).join(",")}]`;
  }
  if (value !== null && typeof value === "object") {
    const entries = Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1));
    return `{${entries.map(([name, one]) => `${JSON.stringify(name)}:${canonicalJson(one)}`).join(",")}}`;
  }
  return JSON.stringify(value);
}
