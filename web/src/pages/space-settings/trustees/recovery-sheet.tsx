import { useState } from "preact/hooks";
import { messages } from "../../../i18n/messages";
import { keep, kept } from "../../../trustee/device-store";
import type { Sheet } from "../../../trustee/sheet";
import { newCode } from "../../../trustee/trustee-code";
import { CodeForm } from "../../../trustee/views/code-form";
import { PrintedSheet } from "../../../trustee/views/printed-sheet";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");

interface Props {
  spaceName: string;
  /** Identifies the code in this device's storage. */
  seat: string;
  onSheet(sheet: Sheet): Promise<unknown>;
}

/** Generates a trustee's recovery code, shows it for safekeeping, and asks the trustee to type it back. */
export function RecoverySheet({ spaceName, seat, onSheet }: Props) {
  const [code] = useState(() => {
    // Store the code, because a phone may reload the page while the sheet is being saved.
    const [made = newCode()] = kept(`new/${seat}`);
    keep(`new/${seat}`, made);
    return made;
  });
  const [isKept, setKept] = useState(false);
  return isKept ? (
    <div class="stack">
      <h3>{text("sheet.check")}</h3>
      <CodeForm action={text("sheet.go-on")} isRight={(typed) => typed === code} onSheet={onSheet} />
      <p class="row">
        <button type="button" class="button small" onClick={() => setKept(false)}>
          {text("sheet.again")}
        </button>
      </p>
    </div>
  ) : (
    <PrintedSheet spaceName={spaceName} code={code}>
      <button type="button" class="button primary" onClick={() => setKept(true)}>
        {text("sheet.kept")}
      </button>
    </PrintedSheet>
  );
}
