import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";

/** A `<details>` whose content is rendered, and so loaded, only once it is opened. */
export function Disclosure({ title, children }: { title: ComponentChildren; children(): ComponentChildren }) {
  const [wasOpened, setOpened] = useState(false);
  return (
    <details onToggle={() => setOpened(true)}>
      <summary>{title}</summary>
      {wasOpened && <div class="stack">{children()}</div>}
    </details>
  );
}
