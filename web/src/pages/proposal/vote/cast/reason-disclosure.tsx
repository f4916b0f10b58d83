import { useState } from "preact/hooks";
import { TextArea } from "../../../../components/form/field";
import { messages } from "../../../../i18n/messages";

const text = messages<typeof import("../../../../i18n/vote.en.json")>("vote");
const MAX_REASON_LENGTH = 5000;

/** The collapsible field for a voter's optional reason. It starts closed if empty, to save space on a phone. */
export function ReasonDisclosure({ value, onChange }: { value: string; onChange(value: string): void }) {
  const [wasGiven] = useState(value !== "");
  return (
    <details open={wasGiven}>
      <summary>{text("reason.add")}</summary>
      <TextArea
        name="reason"
        label={text("reason")}
        hint={text("reason.hint")}
        rows={2}
        maxLength={MAX_REASON_LENGTH}
        value={value}
        onInput={(event) => onChange(event.currentTarget.value)}
      />
    </details>
  );
}
