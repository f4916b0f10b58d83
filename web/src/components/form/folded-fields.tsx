import type { ComponentChildren } from "preact";
import { useContext, useEffect, useRef } from "preact/hooks";
import { FieldErrors } from "./field";

/** A collapsed group of form fields. Unlike `Disclosure`, it always renders them, and opens if one has an error. */
export function FoldedFields({ title, children }: { title: string; children: ComponentChildren }) {
  const details = useRef<HTMLDetailsElement>(null);
  const errors = useContext(FieldErrors);
  useEffect(() => {
    if (errors.size > 0 && details.current?.querySelector(".error")) {
      details.current.open = true;
    }
  }, [errors]);
  return (
    <details ref={details}>
      <summary>{title}</summary>
      <div class="stack">{children}</div>
    </details>
  );
}
