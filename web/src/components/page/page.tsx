// The frame of every page, with its heading, and the sections within it.
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { brand } from "../../brand";

interface Props {
  /** Pass "\u00a0" while the title is loading, to reserve its line. */
  title: string;
  /** Shown above the header, such as the cover of a space. */
  top?: ComponentChildren;
  /** Above the title, such as the space that the page belongs to. */
  above?: ComponentChildren;
  /** Below the title: one sentence that says what this page is for. */
  lead?: ComponentChildren;
  /** Buttons at the end of the title's line. */
  actions?: ComponentChildren;
  /** Whether to limit the width for reading. */
  narrow?: boolean;
  /** Whether it replaces another page at the same URL, as after a form. Its heading then takes the focus. */
  isNextStep?: boolean;
  children?: ComponentChildren;
}

/** Sets the document's title, and has the heading that takes the focus after a navigation. */
export function Page({ title, top, above, lead, actions, narrow = false, isNextStep = false, children }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);
  const isNamed = useRef(title.trim() !== "");
  useEffect(() => {
    if (isNextStep) {
      scrollTo(0, 0);
      heading.current?.focus({ preventScroll: true });
    }
  }, [isNextStep]);
  useEffect(() => {
    document.title = title.trim() === "" || title === brand.name ? brand.name : `${title} · ${brand.name}`;
    // If the title loads while the heading has the focus, focus it again so that screen readers read it.
    if (!isNamed.current && title.trim() !== "") {
      isNamed.current = true;
      if (document.activeElement === heading.current) {
        heading.current?.blur();
        heading.current?.focus({ preventScroll: true });
      }
    }
  }, [title]);
  return (
    <article class={narrow ? "page narrow" : "page"}>
      {top}
      <header class="page-head">
        <div>
          {above && <div class="above">{above}</div>}
          <h1 ref={heading} class={/\p{L}{18}/u.test(title) ? "long-word" : undefined} tabIndex={-1} dir="auto">
            {title}
          </h1>
          {lead && <p class="lead">{lead}</p>}
        </div>
        {actions && <div class="actions">{actions}</div>}
      </header>
      {children}
    </article>
  );
}

interface SectionProps {
  title: string;
  /** A link or a button next to the heading. */
  more?: ComponentChildren;
  children: ComponentChildren;
}

export function Section({ title, more, children }: SectionProps) {
  return (
    <section class="section">
      <div class="section-head">
        <h2>{title}</h2>
        {more}
      </div>
      {children}
    </section>
  );
}
