import type { KeyRefusedError } from "../../../../audit/election-key";
import { Notice } from "../../../../components/page/notice";
import { messages } from "../../../../i18n/messages";
import { SaveCheckpointButton } from "../../audit/discrepancies";

const text = messages<typeof import("../../../../i18n/secret.en.json")>("secret");
const checkText = messages<typeof import("../../../../i18n/check.en.json")>("check");

/** Explains that the election key failed its check, so the choice was not encrypted, and what to do. */
export default function KeyRefusal({ error: { fault } }: { error: KeyRefusedError }) {
  return (
    <Notice tone="danger">
      <p>{text(fault ? "key.log" : "key.refused")}</p>
      {fault && <p>{checkText(`wrong.${fault}`)}</p>}
      {fault && <SaveCheckpointButton />}
    </Notice>
  );
}
