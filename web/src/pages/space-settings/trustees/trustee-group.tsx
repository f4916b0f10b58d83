import { useEffect, useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { canHash } from "../../../audit/sha256";
import { ActionButton } from "../../../components/form/action-button";
import { confirm } from "../../../components/overlay/dialog";
import { Notice } from "../../../components/page/notice";
import { Section } from "../../../components/page/page";
import { PersonName } from "../../../connected/person";
import { TrusteeList } from "../../../connected/trustee-list";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { groupFingerprint } from "../../../secret/trustee-code";
import { MyPart } from "./my-part";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");
const ROUNDS = ["CERTIFICATE", "POLYNOMIAL", "SHARE"];

interface Props {
  space: Pick<Schemas["Space"], "id" | "name">;
  group: Schemas["TrusteeGroup"];
  userId: string;
  canDismiss: boolean;
  reload(): void;
}

/** Trustees who were named together, during their ceremony or after it. */
export function TrusteeGroup({ canDismiss, ...props }: Props) {
  const { space, group, userId, reload } = props;
  const { round, trustees, threshold } = group;
  const kind = round === null ? "ready" : "forming";
  const isMine = trustees.some((one) => one.userId === userId);
  const dismiss = async () => {
    if (
      await confirm({
        title: text(`${kind}.end`),
        body: <p>{text(`${kind}.end.hint`)}</p>,
        action: text(`${kind}.end`),
        isDangerous: true,
      })
    ) {
      await api.delete("/api/v1/spaces/{spaceId}/trustees/{groupId}", {
        path: { spaceId: space.id, groupId: group.id },
      });
      reload();
    }
  };
  const stateOf = ({ hasLeft, hasSent }: Schemas["Trustee"]) => text(hasLeft ? "left" : hasSent ? "done" : "missing");
  return (
    <Section title={text(kind)}>
      <div class="card stack">
        <p>
          {text(`${kind}.hint`, { needed: threshold, all: trustees.length, round: ROUNDS.indexOf(round ?? "") + 1 })}
        </p>
        {isMine && (canHash() ? <MyPart {...props} /> : <Notice>{text("needs-https")}</Notice>)}
        <TrusteeList
          of={trustees.map((one) => ({ userId: one.userId, isDone: one.hasSent && !one.hasLeft, state: stateOf(one) }))}
        />
        {trustees.some(({ hasLeft }) => hasLeft) && <Notice>{text("left.hint")}</Notice>}
        {isMine && canHash() && group.certificates.length > 0 && <Fingerprint certificates={group.certificates} />}
        <p class="quiet small">
          {text.with("named", { name: <PersonName id={group.namedBy} />, date: formatDate(new Date(group.namedAt)) })}
        </p>
        {canDismiss && (
          <div class="row">
            <ActionButton kind="small danger" onPress={dismiss}>
              {text(`${kind}.end`)}
            </ActionButton>
          </div>
        )}
      </div>
    </Section>
  );
}

function Fingerprint({ certificates }: { certificates: readonly string[] }) {
  const [digits, setDigits] = useState("");
  useEffect(() => void groupFingerprint(certificates).then(setDigits), [certificates]);
  return (
    <>
      <p>{text("fingerprint")}</p>
      <code class="trustee-code" dir="ltr">
        {digits}
      </code>
    </>
  );
}
