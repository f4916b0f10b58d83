// The description of a space. A long one is collapsed to an excerpt, so that the proposals stay in view.
import { useState } from "preact/hooks";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/space.en.json")>("space");
const EXCERPT_LENGTH = 160;

export function SpaceDescription({ children }: { children: string }) {
  const [isOpen, setOpen] = useState(children.length <= EXCERPT_LENGTH * 1.25);
  if (isOpen) {
    return (
      <span class="lines" dir="auto">
        {children}
      </span>
    );
  }
  return (
    <>
      <span dir="auto">{excerpt(children)}</span>{" "}
      <button type="button" class="link" onClick={() => setOpen(true)}>
        {text("about.more")}
      </button>
    </>
  );
}

/** The start of the text, cut at a word boundary if the script uses spaces. */
export function excerpt(whole: string): string {
  const start = whole.slice(0, EXCERPT_LENGTH).replace(/\s+/g, " ");
  const lastSpace = start.lastIndexOf(" ");
  return `${start.slice(0, lastSpace > EXCERPT_LENGTH / 2 ? lastSpace : EXCERPT_LENGTH).replace(/\P{L}+$/u, "")}…`;
}
