// A form that validates its fields, lists client and server errors with links, and can keep its input as a draft.
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { type DisplayError, describeFieldError, useDescribeError } from "../../i18n/errors";
import { messages } from "../../i18n/messages";
import { Icon } from "../picture/icon";
import { Button } from "./button";
import { readDraft, removeDraft, writeDraftDebounced } from "./drafts";
import { FieldErrors } from "./field";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

/** The values by field name. For fields with several values, use the `FormData`. */
export type FormValues = Record<string, string>;

interface Props {
  /** The label of the submit button, such as "Publish". */
  action: string;
  /** If this throws, the error is shown above the fields and the input is kept. */
  onSubmit(values: FormValues, all: FormData): Promise<unknown>;
  /** The key of a draft, such as `comment/{id}`, which keeps the input until it is submitted. */
  draft?: string;
  /** Styles the submit button as a warning, for actions that are hard to undo. */
  isDangerous?: boolean;
  /** Shown next to the submit button. */
  secondaryAction?: ComponentChildren;
  /** Focuses the first empty field on mount. Use it when the form replaces another. */
  takesFocus?: boolean;
  /** A more exact message for an error that no field shows; null uses the general one. */
  errorText?: ((problem: DisplayError) => string | null) | undefined;
  /** The name of a field that checks its input while the user types. Editing it removes its error. */
  checksItself?: string;
  children: ComponentChildren;
}

interface FieldError {
  name: string;
  message: string;
}

export function Form({
  action,
  onSubmit,
  draft,
  isDangerous,
  secondaryAction,
  takesFocus,
  errorText,
  checksItself,
  children,
}: Props) {
  const describeError = useDescribeError();
  const form = useRef<HTMLFormElement>(null);
  const summary = useRef<HTMLDivElement>(null);
  const [submitErrors, setErrors] = useState<FieldError[]>([]);
  const [isCorrected, setCorrected] = useState(false);
  const errors = submitErrors.filter(({ name }) => !(isCorrected && name === checksItself));
  const [problem, setProblem] = useState<DisplayError | null>(null);
  const [isSending, setSending] = useState(false);
  useFormDraft(form, draft);
  useLayoutEffect(() => {
    if (takesFocus && form.current) {
      const fields = controls(form.current);
      (fields.find(({ value }) => value === "") ?? fields[0])?.focus();
    }
  }, [takesFocus]);
  useEffect(() => {
    if (submitErrors.length > 0 || problem !== null) {
      summary.current?.focus();
    }
  }, [submitErrors, problem]);

  const noteCorrection = ({ target }: Event) => (target as Control).name === checksItself && setCorrected(true);
  const send = async (event: Event) => {
    event.preventDefault();
    if (form.current === null || isSending) {
      return;
    }
    const invalidFields = validate(form.current);
    setErrors(invalidFields);
    setCorrected(false);
    setProblem(null);
    if (invalidFields.length > 0) {
      return;
    }
    setSending(true);
    try {
      const data = new FormData(form.current);
      await onSubmit(toValues(data), data);
      if (draft) {
        removeDraft(draft);
      }
    } catch (failure) {
      const error = failure as DisplayError;
      const names = new Set([...form.current.elements].map((element) => element.getAttribute("name")));
      const fieldProblems = (error.fields ?? []).filter(({ field }) => names.has(field));
      setErrors(fieldProblems.map((one) => ({ name: one.field, message: describeFieldError(one) })));
      setProblem(fieldProblems.length > 0 ? null : error);
    } finally {
      setSending(false);
    }
  };

  return (
    <form ref={form} class="form" onSubmit={send} onInput={noteCorrection} noValidate>
      {(errors.length > 0 || problem) && (
        <div ref={summary} class="notice danger" tabIndex={-1} role="alert">
          <Icon name="alert" />
          <div>
            <p>
              {problem
                ? (errorText?.(problem) ?? describeError(problem))
                : text("form.flaws", { count: errors.length })}
            </p>
            {errors.length > 0 && <ErrorLinks of={errors} form={form.current} />}
          </div>
        </div>
      )}
      <FieldErrors.Provider value={new Map(errors.map(({ name, message }) => [name, message]))}>
        {children}
      </FieldErrors.Provider>
      <div class="row">
        <Button type="submit" kind={isDangerous ? "danger" : "primary"} label={action} aria-busy={isSending} />
        {secondaryAction}
      </div>
    </form>
  );
}

/** Each error as a link to its field. */
function ErrorLinks({ of, form }: { of: readonly FieldError[]; form: HTMLFormElement | null }) {
  const focusField = (event: Event, name: string) => {
    event.preventDefault();
    form?.querySelector<HTMLElement>(`[name="${CSS.escape(name)}"]`)?.focus();
  };
  return (
    <ul>
      {of.map(({ name, message }) => (
        <li key={name}>
          <a href={`#${name}`} onClick={(event) => focusField(event, name)}>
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

/** The browser's validation errors, in the language of the page. */
function validate(form: HTMLFormElement): FieldError[] {
  const wrong = controls(form).filter((control) => !control.validity.valid);
  return wrong.map((control) => ({ name: control.name, message: validationMessageOf(control) }));
}

function validationMessageOf(control: Control): string {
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

function toValues(data: FormData): FormValues {
  return Object.fromEntries([...data].filter((entry): entry is [string, string] => typeof entry[1] === "string"));
}

/** Whether the control holds a password, even one that is revealed as text. */
function isSecret(control: Control): boolean {
  return control.type === "password" || /password$/.test(control.getAttribute("autocomplete") ?? "");
}

/** Restores the draft and saves further input. Passwords are never stored. */
function useFormDraft(form: { current: HTMLFormElement | null }, draft: string | undefined): void {
  useEffect(() => {
    const element = form.current;
    if (element === null || draft === undefined) {
      return;
    }
    const saved = readDraft<FormValues>(draft) ?? {};
    const fields = controls(element).filter((control) => !isSecret(control));
    for (const control of fields) {
      const value = saved[control.name];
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
    const saveDraft = () => writeDraftDebounced(draft, read);
    element.addEventListener("input", saveDraft);
    return () => element.removeEventListener("input", saveDraft);
  }, [form, draft]);
}
