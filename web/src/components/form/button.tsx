// A button, and a link that looks like one. For an asynchronous action, use ActionButton.
import type { ComponentChildren, JSX } from "preact";
import { Icon, type IconName } from "../picture/icon";

interface Props {
  label: ComponentChildren;
  /** CSS classes in addition to `button`, such as "small danger". */
  kind?: string;
  /** Stands before the label. */
  icon?: IconName;
}

/** Further props become attributes of the element. */
type PropsOf<Tag extends "button" | "a"> = Props & Omit<JSX.IntrinsicElements[Tag], keyof Props | "class" | "children">;

export function Button({ label, kind = "", icon, ...attributes }: PropsOf<"button">) {
  return (
    <button type="button" class={`button ${kind}`.trim()} {...attributes}>
      {icon && <Icon name={icon} />}
      {label}
    </button>
  );
}

export function ButtonLink({ label, kind = "", icon, ...attributes }: PropsOf<"a">) {
  return (
    <a class={`button ${kind}`.trim()} {...attributes}>
      {icon && <Icon name={icon} />}
      {label}
    </a>
  );
}
