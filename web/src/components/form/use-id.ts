import { useState } from "preact/hooks";

let last = 0;

/** A unique id for an element. Preact's own hook can restart its count, and a label then names the wrong field. */
export function useId(): string {
  return useState(() => `id${++last}`)[0];
}
