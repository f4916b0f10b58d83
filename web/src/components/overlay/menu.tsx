// A button with a dropdown menu. It closes on Escape, on a choice, and when the focus leaves it.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { useId } from "../form/use-id";

interface Props {
  /** The button's accessible name, if its content is a picture. */
  label?: string;
  button: ComponentChildren;
  /** Links and buttons, each an `li`. A function is called only while the menu is open. */
  children: ComponentChildren | (() => ComponentChildren);
}

export function Menu({ label, button, children }: Props) {
  const [isOpen, setOpen] = useState(false);
  const root = useRef<HTMLDivElement>(null);
  const opener = useRef<HTMLButtonElement>(null);
  const id = useId();
  useEffect(() => {
    if (!isOpen) {
      return;
    }
    const leave = (event: Event) => {
      if (event.target instanceof Node && !root.current?.contains(event.target)) {
        setOpen(false);
      }
    };
    const close = (event: KeyboardEvent) => {
      if (event.key === "Escape") {
        setOpen(false);
        opener.current?.focus();
      }
    };
    const listening = new AbortController();
    const { signal } = listening;
    document.addEventListener("pointerdown", leave, { signal });
    document.addEventListener("focusin", leave, { signal });
    document.addEventListener("keydown", close, { signal });
    return () => listening.abort();
  }, [isOpen]);
  const choose = (event: Event) => {
    if (event.target instanceof Element && event.target.closest("a, button")) {
      setOpen(false);
    }
  };
  return (
    <div class="menu" ref={root}>
      <button
        type="button"
        ref={opener}
        class="icon-button"
        aria-label={label}
        aria-expanded={isOpen}
        aria-controls={id}
        onClick={() => setOpen(!isOpen)}
      >
        {button}
      </button>
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: what is chosen inside has the keyboard */}
      <ul id={id} hidden={!isOpen} onClick={choose}>
        {typeof children === "function" ? isOpen && children() : children}
      </ul>
    </div>
  );
}
