// A button that opens a form in a dialog. The dialog's code is loaded on the first press.
import { useLazyDialog } from "../overlay/use-lazy-dialog";
import { Button } from "./button";
import type { FormDialogProps } from "./form-dialog";

interface Props extends Omit<FormDialogProps, "action" | "onClose"> {
  label: string;
  /** CSS classes in addition to `button`, such as "small danger". */
  kind?: string;
  /** Distinguishes buttons with the same label: "Remove Ada". */
  ariaLabel?: string;
  /** The label of the submit button. Defaults to `label`. */
  action?: string;
}

export function FormButton({ label, kind = "small", ariaLabel, title, action = label, children, ...form }: Props) {
  const [FormDialog, open, close] = useLazyDialog(() => import("./form-dialog").then((file) => file.FormDialog));
  return (
    <>
      <Button kind={kind} label={label} aria-label={ariaLabel} onClick={open} />
      {FormDialog && (
        <FormDialog {...form} title={title} action={action} onClose={close}>
          {children}
        </FormDialog>
      )}
    </>
  );
}
