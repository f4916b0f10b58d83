import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";

interface Props {
  title: ComponentChildren;
  startsOpen?: boolean;
  children(): ComponentChildren;
}

/** A `<details>` whose content is rendered, and so loaded, only once it is opened. */
export function Disclosure({ title, startsOpen = false, children }: Props) {
  const [wasOpened, setOpened] = useState(startsOpen);
  return (
    <details open={startsOpen} onToggle={() => setOpened(true)}>
      <summary>{title}</summary>
      {wasOpened && <div class="stack">{children()}</div>}
    </details>
  );
}
