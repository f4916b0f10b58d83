import { useState } from "preact/hooks";
import { RegisterError } from "../../../audit/register/register-error";
import { useId } from "../../../components/form/use-id";
import { type DisplayError, useDescribeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/auditor.en.json")>("auditor");

interface Props<T> {
  label: string;
  hint: string;
  read(file: File): Promise<T>;
  /** Called with null before each read, so that the page drops the previous file's content. */
  onRead(content: T | null, fileName: string): void;
}

/** A file input that parses the chosen file in the browser with `read`, and shows its errors. */
export function FileField<T>({ label, hint, read, onRead }: Props<T>) {
  const id = useId();
  const describeError = useDescribeError();
  const [error, setError] = useState("");
  const pick = async (input: HTMLInputElement) => {
    const file = input.files?.[0];
    setError("");
    onRead(null, "");
    try {
      const content = file && (await read(file));
      if (content && input.files?.[0] === file) {
        onRead(content, file.name);
      }
    } catch (failure) {
      // Reset the input, so that the user can choose the same file again after correcting it.
      input.value = "";
      setError(
        failure instanceof RegisterError
          ? text(`fault.${failure.fault}`, { line: failure.line, value: failure.value })
          : describeError(failure as DisplayError),
      );
    }
  };
  return (
    <div class="field" data-no-report>
      <label for={id}>{label}</label>
      <span class="hint" id={`${id}-hint`}>
        {hint}
      </span>
      <input
        id={id}
        type="file"
        aria-describedby={`${id}-hint`}
        onChange={({ currentTarget }) => pick(currentTarget)}
      />
      {error && (
        <p class="error" role="alert">
          {error}
        </p>
      )}
    </div>
  );
}
