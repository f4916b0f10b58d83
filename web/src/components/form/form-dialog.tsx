// A form in a modal dialog.
import type { ComponentChildren } from "preact";
import type { DisplayError } from "../../i18n/errors";
import { Dialog } from "../overlay/dialog";
import { Form, type FormValues } from "./form";

export interface FormDialogProps {
  title: string;
  /** The label of the submit button. */
  action: string;
  isDangerous?: boolean;
  /** The key of a draft, which keeps the input if the dialog is closed by mistake. */
  draft?: string | undefined;
  /** Submits the form. The dialog closes when the promise resolves. */
  onSubmit(values: FormValues, all: FormData): Promise<unknown>;
  onClose(): void;
  errorText?: ((problem: DisplayError) => string | null) | undefined;
  /** An explanation and the fields. */
  children: ComponentChildren;
}

export function FormDialog({ title, draft, onSubmit, onClose, children, ...form }: FormDialogProps) {
  const send = async (values: FormValues, formData: FormData) => {
    await onSubmit(values, formData);
    onClose();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <Form {...form} onSubmit={send} {...(draft && { draft })}>
        {children}
      </Form>
    </Dialog>
  );
}
