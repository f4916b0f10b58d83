import { useEffect, useState } from "preact/hooks";
import { messages } from "../../i18n/messages";
import { Button } from "../form/button";
import { toast } from "../overlay/toast";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

/** A button that copies a text to the clipboard, and confirms it with a toast. */
export function CopyButton({ value, label = text("copy") }: { value: string; label?: string }) {
  const [isDone, setDone] = useState(false);
  useEffect(() => {
    const timer = isDone ? setTimeout(() => setDone(false), 2000) : undefined;
    return () => clearTimeout(timer);
  }, [isDone]);
  const copy = async () => {
    try {
      // compat api.Navigator.clipboard: without it, the toast below says how to copy.
      await navigator.clipboard.writeText(value);
      setDone(true);
      toast(text("copied"));
    } catch {
      toast(text("copy-failed"), "danger");
    }
  };
  return <Button kind="small" icon={isDone ? "check" : "copy"} label={label} onClick={copy} />;
}
