// Form fields with a label, a hint and an error message: input, text area, select, and radio or checkbox group.
import { type ComponentChildren, createContext, type JSX } from "preact";
import { useContext } from "preact/hooks";
import { useId } from "./use-id";

/** The errors of the enclosing form, by field name. */
export const FieldErrors = createContext<ReadonlyMap<string, string>>(new Map());

interface FieldProps {
  name: string;
  label: string;
  /** Tells the user what to enter, with an example. */
  hint?: ComponentChildren;
}

type InputProps = FieldProps & Omit<JSX.InputHTMLAttributes<HTMLInputElement>, keyof FieldProps | "id">;

/** A single-line input. */
export function Field({ label, hint, ...input }: InputProps) {
  const { id, described, invalid } = useField(input.name);
  return (
    <Labelled id={id} name={input.name} label={label} hint={hint}>
      <input dir="auto" {...input} id={id} aria-describedby={described} aria-invalid={invalid} />
    </Labelled>
  );
}

/** An input for a mail address. The browser suggests none, unless `autocomplete` is set. */
export function EmailField(props: InputProps) {
  return <Field type="email" dir="ltr" autocomplete="off" {...props} />;
}

/** A required input for text that the browser must not correct, such as a code or a wallet address. */
export function VerbatimField(props: InputProps) {
  return <Field dir="ltr" autocomplete="off" autocapitalize="none" spellcheck={false} required {...props} />;
}

type TextAreaProps = FieldProps & Omit<JSX.TextareaHTMLAttributes<HTMLTextAreaElement>, keyof FieldProps | "id">;

/** A multi-line input. It grows with its text in browsers that support that. */
export function TextArea({ label, hint, ...area }: TextAreaProps) {
  const { id, described, invalid } = useField(area.name);
  return (
    <Labelled id={id} name={area.name} label={label} hint={hint}>
      <textarea dir="auto" rows={4} {...area} id={id} aria-describedby={described} aria-invalid={invalid} />
    </Labelled>
  );
}

type SelectProps = FieldProps & Omit<JSX.SelectHTMLAttributes<HTMLSelectElement>, keyof FieldProps | "id">;

/** A drop-down whose children are `option`s. For up to five options, use `ChoiceGroup` instead. */
export function Select({ label, hint, children, ...select }: SelectProps) {
  const { id, described, invalid } = useField(select.name);
  return (
    <Labelled id={id} name={select.name} label={label} hint={hint}>
      <select {...select} id={id} aria-describedby={described} aria-invalid={invalid}>
        {children}
      </select>
    </Labelled>
  );
}

interface OptionsProps<T> {
  of: readonly T[];
  label(value: T): ComponentChildren;
  /** The option to select, if the select itself has no `value`. */
  selected?: T | null | undefined;
}

/** The options of a select, one for each value. */
export function Options<T extends string | number>({ of, label, selected }: OptionsProps<T>) {
  return of.map((value) => (
    <option key={value} value={value} selected={selected === undefined ? undefined : value === selected}>
      {label(value)}
    </option>
  ));
}

interface Option {
  value: string;
  label: string;
  hint?: string;
}

interface ChoiceGroupProps extends FieldProps {
  options: readonly Option[];
  multiple?: boolean;
  value?: readonly string[];
  /** Called with the chosen value, for forms that show other fields after a choice. */
  onChoose?(value: string): void;
}

/** Radio buttons, or checkboxes if `multiple`. */
export function ChoiceGroup({ name, label, hint, options, multiple = false, value = [], onChoose }: ChoiceGroupProps) {
  const { id, described } = useField(name);
  return (
    <fieldset class="field choices" id={id} tabIndex={-1} aria-describedby={described}>
      <legend>{label}</legend>
      <HintAndError id={id} name={name} hint={hint} />
      {options.map((option) => (
        <label key={option.value} class="choice">
          <input
            type={multiple ? "checkbox" : "radio"}
            name={name}
            value={option.value}
            defaultChecked={value.includes(option.value)}
            onInput={onChoose && (() => onChoose(option.value))}
          />
          <span>
            <span dir="auto">{option.label}</span>
            {option.hint && <span class="hint">{option.hint}</span>}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

function Labelled({ id, name, label, hint, children }: FieldProps & { id: string; children: ComponentChildren }) {
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <HintAndError id={id} name={name} hint={hint} />
      {children}
    </div>
  );
}

function HintAndError({ id, name, hint }: Omit<FieldProps, "label"> & { id: string }) {
  const error = useContext(FieldErrors).get(name);
  return (
    <>
      {hint && (
        <p class="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
      {error && (
        <p class="error" id={`${id}-error`}>
          {error}
        </p>
      )}
    </>
  );
}

function useField(name: string) {
  const id = `${name}-${useId()}`;
  const invalid = useContext(FieldErrors).has(name);
  return { id, invalid, described: invalid ? `${id}-error ${id}-hint` : `${id}-hint` };
}
