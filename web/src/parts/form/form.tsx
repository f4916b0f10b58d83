import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { type Explained, explainField, useExplain } from "../../words/problems";
import { words } from "../../words/words";
import { Icon } from "../picture/icon";
import { readDraft, removeDraft, writeDraftSoon } from "./drafts";
import { FieldErrors } from "./field";

const text = words<typeof import("../../words/common.en.json")>("common");

/** What was typed, by the names of the fields. Of those that allow several values, all are in `all`. */
export type Values = Record<string, string>;

interface Props {
  /** The word on the button: what happens, such as "Publish". */
  action: string;
  /** Sends it. What it throws is shown above the fields, and what was typed stays. */
  onSend(values: Values, all: FormData): Promise<unknown>;
  /** Where this form is, such as `comment/{id}`: keeps what was typed until it was sent. */
  draft?: string;
  /** Whether it is hard to undo. */
  isDangerous?: boolean;
  /** Beside the button. */
  beside?: ComponentChildren;
  children: ComponentChildren;
}

interface Flaw {
  name: string;
  message: string;
}

/** A form that checks its fields, says what is wrong, and never loses a text. */
export function Form({ action, onSend, draft, isDangerous, beside, children }: Props) {
  const explain = useExplain();
  const form = useRef<HTMLFormElement>(null);
  const summary = useRef<HTMLDivElement>(null);
  const [flaws, setFlaws] = useState<Flaw[]>([]);
  const [problem, setProblem] = useState<Explained | null>(null);
  const [isSending, setSending] = useState(false);
  useKept(form, draft);
  useEffect(() => {
    if (flaws.length > 0 || problem !== null) {
      summary.current?.focus();
    }
  }, [flaws, problem]);

  const send = async (event: Event) => {
    event.preventDefault();
    if (form.current === null || isSending) {
      return;
    }
    const missing = check(form.current);
    setFlaws(missing);
    setProblem(null);
    if (missing.length > 0) {
      return;
    }
    setSending(true);
    try {
      const data = new FormData(form.current);
      await onSend(toValues(data), data);
      if (draft) {
        removeDraft(draft);
      }
    } catch (failure) {
      const refused = failure as Explained;
      const names = new Set([...form.current.elements].map((element) => element.getAttribute("name")));
      const known = (refused.fields ?? []).filter(({ field }) => names.has(field));
      setFlaws(known.map((one) => ({ name: one.field, message: explainField(one) })));
      setProblem(known.length > 0 ? null : refused);
    } finally {
      setSending(false);
    }
  };

  return (
    <form ref={form} class="form" onSubmit={send} noValidate>
      {(flaws.length > 0 || problem) && (
        <div ref={summary} class="notice danger" tabIndex={-1} role="alert">
          <Icon name="alert" />
          <div>
            <p>{problem ? explain(problem) : text("form.flaws", { count: flaws.length })}</p>
            {flaws.length > 0 && <Flaws of={flaws} form={form.current} />}
          </div>
        </div>
      )}
      <FieldErrors.Provider value={new Map(flaws.map(({ name, message }) => [name, message]))}>
        {children}
      </FieldErrors.Provider>
      <div class="row">
        <button type="submit" class={isDangerous ? "button danger" : "button primary"} aria-busy={isSending}>
          {action}
        </button>
        {beside}
      </div>
    </form>
  );
}

/** Each flaw as a link to its field. */
function Flaws({ of, form }: { of: readonly Flaw[]; form: HTMLFormElement | null }) {
  const go = (event: Event, name: string) => {
    event.preventDefault();
    form?.querySelector<HTMLElement>(`[name="${CSS.escape(name)}"]`)?.focus();
  };
  return (
    <ul>
      {of.map(({ name, message }) => (
        <li key={name}>
          <a href={`#${name}`} onClick={(event) => go(event, name)}>
            {labelOf(form, name)} {message}
          </a>
        </li>
      ))}
    </ul>
  );
}

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

function controls(form: HTMLFormElement): Control[] {
  return [...form.elements].filter(
    (element): element is Control => "name" in element && element.getAttribute("name") !== null,
  );
}

/** The label of a field as the beginning of a sentence about it: "Password:", "Why?". */
function labelOf(form: HTMLFormElement | null, name: string): string {
  const control = form && controls(form).find((one) => one.name === name);
  const group = control?.closest("fieldset.choices")?.querySelector("legend");
  const label = (group ?? control?.labels?.[0])?.textContent ?? name;
  return /[?؟]$/.test(label) ? label : `${label}:`;
}

/** What the browser finds wrong, in the language of the page. */
function check(form: HTMLFormElement): Flaw[] {
  const wrong = controls(form).filter((control) => !control.validity.valid);
  return wrong.map((control) => ({ name: control.name, message: complaint(control) }));
}

function complaint(control: Control): string {
  const { valueMissing, typeMismatch, tooShort } = control.validity;
  if (valueMissing) {
    return text("field.missing");
  }
  if (typeMismatch && control.type === "email") {
    return text("field.email");
  }
  return tooShort && "minLength" in control
    ? text("field.short", { count: control.minLength })
    : // Fields with a form of their own say in their title what is expected.
      control.title || control.validationMessage;
}

function toValues(data: FormData): Values {
  return Object.fromEntries([...data].filter((entry): entry is [string, string] => typeof entry[1] === "string"));
}

/** Also a password that is shown. */
function isSecret(control: Control): boolean {
  return control.type === "password" || /password$/.test(control.getAttribute("autocomplete") ?? "");
}

/** Fills in what was typed before, and keeps what is typed now. Passwords are never kept. */
function useKept(form: { current: HTMLFormElement | null }, draft: string | undefined): void {
  useEffect(() => {
    const element = form.current;
    if (element === null || draft === undefined) {
      return;
    }
    const kept = readDraft<Values>(draft) ?? {};
    const fields = controls(element).filter((control) => !isSecret(control));
    for (const control of fields) {
      const value = kept[control.name];
      if (value === undefined) {
        continue;
      }
      if (control instanceof HTMLInputElement && (control.type === "radio" || control.type === "checkbox")) {
        control.checked = control.value === value;
      } else {
        control.value = value;
      }
    }
    const read = () => {
      const typed = toValues(new FormData(element));
      const names = new Set(controls(element).flatMap((one) => (isSecret(one) ? [] : one.name)));
      return Object.fromEntries(Object.entries(typed).filter(([name]) => names.has(name)));
    };
    const keep = () => writeDraftSoon(draft, read);
    element.addEventListener("input", keep);
    return () => element.removeEventListener("input", keep);
  }, [form, draft]);
}
