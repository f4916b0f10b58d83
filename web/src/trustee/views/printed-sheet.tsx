import type { ComponentChildren } from "preact";
import { account } from "../../api/account/session";
import { formatFingerprint } from "../../audit/log/note";
import { saveFile } from "../../components/file/save-file";
import { Button } from "../../components/form/button";
import { QrCode } from "../../components/picture/qr-code";
import { formatDate } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import { formatCode, sheetLink } from "../sheet";
import { TrusteeMemory } from "../trustee-memory";

const text = messages<typeof import("../../i18n/secret.en.json")>("secret");

interface Props {
  spaceName: string;
  code: string;
  /** A further button. */
  children?: ComponentChildren;
}

/** A trustee's recovery sheet, to print or save: their secret code, and the fingerprints stored on this device. */
export function PrintedSheet({ spaceName, code, children }: Props) {
  const { displayName, handle } = account.value ?? {};
  const { group, logKey } = new TrusteeMemory(code);
  const link = sheetLink(location.origin, code);
  const title = text("sheet.title", { space: spaceName });
  const made = `${displayName}, ${formatDate(new Date())}`;
  const known = [
    ...(group ? [[text("group"), formatFingerprint(group)]] : []),
    ...(logKey ? [[text("log-key"), formatFingerprint(logKey)]] : []),
  ];
  const save = () => {
    const lines = [
      title,
      made,
      formatCode(code),
      text("sheet.hint"),
      ...known.map((pair) => pair.join(" ")),
      text("sheet.when.file", { address: location.host }),
      link,
    ];
    saveFile(new File([`${lines.join("\n\n")}\n`], `${text("sheet.file")}-${handle}.txt`, { type: "text/plain" }));
  };
  return (
    <div class="stack">
      <div class="printed stack">
        <h3 dir="auto">{title}</h3>
        <p class="quiet small" dir="auto">
          {made}
        </p>
        <p>{text("sheet.hint")}</p>
        <code class="trustee-code" dir="ltr">
          {formatCode(code)}
        </code>
        <p>{text("sheet.when", { address: location.host })}</p>
        <QrCode value={link} label={text("sheet.qr")} />
        {known.map(([label, digits]) => (
          <p key={label} class="small">
            {label} <code class="hash">{digits}</code>
          </p>
        ))}
      </div>
      <div class="row">
        <Button label={text("sheet.print")} onClick={() => print()} />
        <Button icon="download" label={text("sheet.save")} onClick={save} />
        {children}
      </div>
    </div>
  );
}
