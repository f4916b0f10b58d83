// What a trustee's device keeps. Unlike drafts, it stays after signing out. Browsers can refuse or clear it: the
// recovery sheet is the original.
function stored(key: string): string[] {
  try {
    return JSON.parse(localStorage.getItem(key) ?? "[]");
  } catch {
    return [];
  }
}

const inMemory = new Map<string, string[]>();

/** What was kept under a name, the newest first. */
export const kept = (name: string): string[] => [
  ...new Set([...(inMemory.get(name) ?? []), ...stored(`trustee/${name}`)]),
];

export function keep(name: string, value: string): void {
  const all = [value, ...kept(name).filter((one) => one !== value)];
  try {
    localStorage.setItem(`trustee/${name}`, JSON.stringify(all));
  } catch {
    // It lasts for this visit.
    inMemory.set(name, all);
  }
}
