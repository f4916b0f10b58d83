import { useContext } from "preact/hooks";
import { FieldErrors } from "./field";

interface CheckboxProps {
  name: string;
  label: string;
  hint?: string;
  isOn: boolean;
  onChange(isOn: boolean): void;
}

/** A single checkbox, with the error that its form has for it. */
export function Checkbox({ name, label, hint, isOn, onChange }: CheckboxProps) {
  const error = useContext(FieldErrors).get(name);
  return (
    <>
      {error && <p class="error">{error}</p>}
      <label class="choice">
        <input type="checkbox" name={name} checked={isOn} onChange={() => onChange(!isOn)} />
        <span>
          {label}
          {hint && <span class="hint">{hint}</span>}
        </span>
      </label>
    </>
  );
}
