// Creates JSON merge patches (RFC 7396), and checks whether one was applied.
type Json = { [name: string]: unknown };

const isObject = (value: unknown): value is Json =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** The patch that turns `before` into `after`. Null removes a field. */
export function mergePatch(before: Json, after: Json): Json {
  const patch: Json = {};
  for (const name of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const [old, next] = [before[name], after[name]];
    if (next === undefined) {
      patch[name] = null;
    } else if (isObject(old) && isObject(next)) {
      const inner = mergePatch(old, next);
      if (Object.keys(inner).length > 0) {
        patch[name] = inner;
      }
    } else if (JSON.stringify(old) !== JSON.stringify(next)) {
      patch[name] = next;
    }
  }
  return patch;
}

/** Whether `value` already has the patch's changes. Allows for the server's trimming and its defaults. */
export function isPatchApplied(patch: unknown, value: unknown): boolean {
  if (patch === null || patch === undefined) {
    return true;
  }
  if (typeof patch === "string" && typeof value === "string") {
    return patch.trim().toLowerCase() === value.trim().toLowerCase();
  }
  if (Array.isArray(patch)) {
    return (
      Array.isArray(value) && patch.length === value.length && patch.every((one, i) => isPatchApplied(one, value[i]))
    );
  }
  return isObject(patch)
    ? isObject(value) && Object.entries(patch).every(([name, one]) => isPatchApplied(one, value[name]))
    : patch === value;
}
