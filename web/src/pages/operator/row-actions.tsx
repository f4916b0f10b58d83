import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Icon } from "../../components/picture/icon";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");

/** A button that reveals a row's rarely used actions. A menu would hide their dialogs when it closes. */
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
