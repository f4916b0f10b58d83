import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../components/form/button";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/common.en.json")>("common");

const STEP = 50;

/** Renders the start of a list that can have thousands of rows, and a button for more. */
export function ShowMoreList<T>({ of, children }: { of: readonly T[]; children(item: T): ComponentChildren }) {
  const [shown, setShown] = useState(STEP);
  return of.length === 0 ? null : (
    <>
      <ul class="roll">{of.slice(0, shown).map(children)}</ul>
      {of.length > shown && <Button kind="small" label={text("more")} onClick={() => setShown(shown * 2)} />}
    </>
  );
}
