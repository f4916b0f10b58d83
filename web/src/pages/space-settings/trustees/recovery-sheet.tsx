import { useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { saveFile } from "../../../components/file/save-file";
import { Icon } from "../../../components/picture/icon";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { CodeForm } from "../../../secret/code-form";
import { keep, kept } from "../../../secret/device-store";
import { newCode } from "../../../secret/trustee-code";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");

interface Props {
  spaceName: string;
  /** Names the code on this device. */
  seat: string;
  onCode(code: string): Promise<unknown>;
}

/** Makes a trustee's code, shows it to be kept, and has it typed back. */
export function RecoverySheet({ spaceName, seat, onCode }: Props) {
  const [code] = useState(() => {
    // The same again if the phone reloads the page while the sheet is being saved.
    const [made = newCode()] = kept(`new/${seat}`);
    keep(`new/${seat}`, made);
    return made;
  });
  const [isKept, setKept] = useState(false);
  const grouped = code.replace(/^(.{5})(.{6})(.{5})/, "$1-$2-$3-");
  const save = () => {
    const { displayName, handle } = account.value ?? {};
    const lines = [
      text("sheet.title", { space: spaceName }),
      `${displayName}, ${formatDate(new Date())}`,
      grouped,
      text("sheet.hint"),
      text("sheet.when"),
      location.href,
    ];
    saveFile(new File([`${lines.join("\n\n")}\n`], `trustee-recovery-sheet-${handle}.txt`, { type: "text/plain" }));
  };
  return isKept ? (
    <div class="stack">
      <h3>{text("sheet.check")}</h3>
      <CodeForm action={text("sheet.go-on")} isRight={(typed) => typed === code} onCode={onCode} />
      <p class="row">
        <button type="button" class="button small" onClick={() => setKept(false)}>
          {text("sheet.again")}
        </button>
      </p>
    </div>
  ) : (
    <div class="stack">
      <h3>{text("sheet")}</h3>
      <p>{text("sheet.hint")}</p>
      <code class="trustee-code" dir="ltr">
        {grouped}
      </code>
      <div class="row">
        <button type="button" class="button" onClick={save}>
          <Icon name="download" />
          {text("sheet.save")}
        </button>
        <button type="button" class="button primary" onClick={() => setKept(true)}>
          {text("sheet.kept")}
        </button>
      </div>
    </div>
  );
}
