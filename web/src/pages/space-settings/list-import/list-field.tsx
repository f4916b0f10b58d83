// The input of a list import: a text area for typing or pasting, or a chosen file.
import type { ComponentChildren } from "preact";
import { Button } from "../../../components/form/button";
import { Field, TextArea } from "../../../components/form/field";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/tables.en.json")>("tables");

interface Props {
  name: string;
  label: string;
  hint: ComponentChildren;
  typed: string;
  onType(typed: string): void;
  /** If set, it replaces the typed text. */
  file: File | null;
  onFile(file: File | null): void;
}

export function ListField({ name, label, hint, typed, onType, file, onFile }: Props) {
  const choose = (input: HTMLInputElement) => {
    onFile(input.files?.[0] ?? file);
    // Reset the input, so that the user can choose the same file again after editing it.
    input.value = "";
  };
  return (
    <div class="table-field">
      {file ? (
        <Field name={name} label={label} value={file.name} readOnly />
      ) : (
        <TextArea
          name={name}
          label={label}
          hint={hint}
          value={typed}
          onInput={(event) => onType(event.currentTarget.value)}
          rows={4}
          spellcheck={false}
          required
        />
      )}
      <p class="row">
        <label class="button small">
          {text("file")}
          <input
            type="file"
            class="hidden"
            accept=".xlsx,.ods,.csv,.tsv,.txt,.vcf"
            onChange={(event) => choose(event.currentTarget)}
          />
        </label>
        {file ? (
          <Button kind="small" label={text("file.remove")} onClick={() => onFile(null)} />
        ) : (
          <span class="quiet small">{text("file.hint")}</span>
        )}
      </p>
    </div>
  );
}
