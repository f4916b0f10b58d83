import { saveFile } from "../components/file/save-file";
import { Button } from "../components/form/button";
import { Dialog } from "../components/overlay/dialog";
import { Notice } from "../components/page/notice";
import { CopyButton } from "../components/text/copy-button";
import { formatDate } from "../i18n/dates";
import { messages } from "../i18n/messages";

const text = messages<typeof import("../i18n/account.en.json")>("account");

interface Props {
  codes: readonly string[];
  handle: string;
  onClose(): void;
}

/** Shows new recovery codes to print, save or copy. The server returns them only once. */
export function RecoveryCodesDialog({ codes, handle, onClose }: Props) {
  const title = text("codes.of", { handle: `@${handle}`, site: location.host });
  const fileContent = `${title}\n${formatDate(new Date())}\n\n${codes.join("\n")}\n`;
  const save = () => saveFile(new File([fileContent], `recovery-codes-${handle}.txt`, { type: "text/plain" }));
  return (
    <Dialog title={text("codes")} onClose={onClose}>
      <Notice>{text("codes.once")}</Notice>
      <div class="printed">
        <p>
          <strong>{title}</strong>
        </p>
        <p class="quiet small">{formatDate(new Date())}</p>
        <ul class="codes" dir="ltr">
          {codes.map((code) => (
            <li key={code}>
              <code>{code}</code>
            </li>
          ))}
        </ul>
        <p class="quiet small">{text("codes.hint")}</p>
      </div>
      <div class="row">
        <Button kind="primary" label={text("codes.print")} onClick={() => print()} />
        <Button label={text("codes.save")} onClick={save} />
        <CopyButton value={codes.join("\n")} />
      </div>
      <Button kind="wide" label={text("codes.done")} onClick={onClose} />
    </Dialog>
  );
}
