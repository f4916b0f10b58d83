import { useState } from "preact/hooks";
import { Button } from "../../../components/form/button";
import { messages } from "../../../i18n/messages";
import { storedValues, storeValue } from "../../../trustee/device-store";
import type { TrusteeSheet } from "../../../trustee/sheet";
import { newTrusteeCode } from "../../../trustee/trustee-code";
import { CodeForm } from "../../../trustee/views/code-form";
import { PrintedSheet } from "../../../trustee/views/printed-sheet";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");

interface Props {
  spaceName: string;
  /** Identifies the code in this device's storage. */
  seat: string;
  onSheet(sheet: TrusteeSheet): Promise<unknown>;
}

/** Generates a trustee's recovery code, shows it for safekeeping, and asks the trustee to type it back. */
export function RecoverySheet({ spaceName, seat, onSheet }: Props) {
  const [code] = useState(() => {
    // Store the code, because a phone may reload the page while the sheet is being saved.
    const [made = newTrusteeCode()] = storedValues(`new/${seat}`);
    storeValue(`new/${seat}`, made);
    return made;
  });
  const [isKept, setKept] = useState(false);
  return isKept ? (
    <div class="stack">
      <h3>{text("sheet.check")}</h3>
      <CodeForm action={text("sheet.go-on")} isRight={(typed) => typed === code} onSheet={onSheet} />
      <p class="row">
        <Button kind="small" label={text("sheet.again")} onClick={() => setKept(false)} />
      </p>
    </div>
  ) : (
    <PrintedSheet spaceName={spaceName} code={code}>
      <Button kind="primary" label={text("sheet.kept")} onClick={() => setKept(true)} />
    </PrintedSheet>
  );
}
