import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/common.en.json")>("common");

const STEP = 50;

/** Renders the start of a list that can have thousands of rows, and a button for more. */
export function ShowMoreList<T>({ of, children }: { of: readonly T[]; children(item: T): ComponentChildren }) {
  const [shown, setShown] = useState(STEP);
  return of.length === 0 ? null : (
    <>
      <ul class="roll">{of.slice(0, shown).map(children)}</ul>
      {of.length > shown && (
        <button type="button" class="button small" onClick={() => setShown(shown * 2)}>
          {text("more")}
        </button>
      )}
    </>
  );
}
