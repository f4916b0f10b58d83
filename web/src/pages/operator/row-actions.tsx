import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Icon } from "../../components/picture/icon";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");

/** Folds the rare actions of a row. They are not in a menu, because closing it would hide their dialogs. */
export function RowActions({ name, children }: { name: string; children: ComponentChildren }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        class="icon-button"
        aria-label={text("actions.of", { name })}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <Icon name="more" />
      </button>
      {isOpen && children}
    </>
  );
}
