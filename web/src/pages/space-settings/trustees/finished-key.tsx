import { useEffect, useState } from "preact/hooks";
import { formatFingerprint } from "../../../audit/log/note";
import { Disclosure } from "../../../components/page/disclosure";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { groupFingerprint } from "../../../secret/trustees";
import type { TrusteeSeat } from "../../../trustee/trustee-code";
import { TrusteeMemory } from "../../../trustee/trustee-memory";
import { PrintedSheet } from "../../../trustee/views/printed-sheet";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");

interface Props {
  spaceName: string;
  code: string;
  /** The trustee group as the server reports it now. */
  shownAs: Pick<TrusteeSeat, "size" | "threshold" | "certificates">;
}

/**
 * Shown to a trustee once the group has generated its key: the fingerprint that this device signed, to compare with the
 * other trustees, and the printable key backup (recovery sheet).
 */
export function FinishedKey({ spaceName, code, shownAs: { size, threshold, certificates } }: Props) {
  const { group, logKey } = new TrusteeMemory(code);
  const [shown, setShown] = useState(group);
  useEffect(() => void groupFingerprint(certificates.map((one) => JSON.parse(one))).then(setShown), [certificates]);
  // The fingerprint covers only the certificates, so check the size and threshold against those.
  const isSameSize =
    certificates.length === size &&
    certificates.every((one) => JSON.parse(JSON.parse(one).message).context.threshold === threshold);
  return (
    <>
      {!isSameSize || (group && group !== shown) ? (
        <Notice tone="danger">{text("other-group")}</Notice>
      ) : (
        <Notice icon="check" tone="good">
          {text("code.here")}
        </Notice>
      )}
      {group && (
        <>
          <p>{text("fingerprint")}</p>
          <Fingerprint label={text("group")} hash={group} />
          {logKey && <Fingerprint label={text("log-key")} hash={logKey} />}
        </>
      )}
      <Disclosure title={text("sheet.whole")}>{() => <PrintedSheet spaceName={spaceName} code={code} />}</Disclosure>
    </>
  );
}

function Fingerprint({ label, hash }: { label: string; hash: string }) {
  return (
    <p>
      {label}{" "}
      <code class="trustee-code" dir="ltr">
        {formatFingerprint(hash)}
      </code>
    </p>
  );
}
