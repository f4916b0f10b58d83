// A button that opens a form in a dialog. The dialog's code is loaded on the first press.
import type { ComponentChildren } from "preact";
import type { DisplayError } from "../../i18n/errors";
import { useLazyDialog } from "../overlay/use-lazy-dialog";
import type { FormValues } from "./form";

interface Props {
  label: string;
  /** Classes beside `button`: "small danger". */
  kind?: string;
  /** Distinguishes buttons with the same label: "Remove Ada". */
  ariaLabel?: string;
  title: string;
  /** The label of the submit button. Defaults to `label`. */
  action?: string;
  isDangerous?: boolean;
  /** The key of a draft, which keeps the input if the dialog is closed by mistake. */
  draft?: string;
  /** The dialog closes when it resolves. */
  onSubmit(values: FormValues, all: FormData): Promise<unknown>;
  errorText?: ((problem: DisplayError) => string | null) | undefined;
  /** An explanation and the fields. */
  children: ComponentChildren;
}

export function FormButton({ label, kind = "small", ariaLabel, title, action = label, children, ...form }: Props) {
  const [FormDialog, open, close] = useLazyDialog(() => import("./form-dialog").then((file) => file.FormDialog));
  return (
    <>
      <button type="button" class={`button ${kind}`.trim()} aria-label={ariaLabel} onClick={open}>
        {label}
      </button>
      {FormDialog && (
        <FormDialog {...form} title={title} action={action} onClose={close}>
          {children}
        </FormDialog>
      )}
    </>
  );
}
