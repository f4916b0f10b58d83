import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Button } from "../../../components/form/button";
import { lazy } from "../../../components/loading/lazy";
import { confirm } from "../../../components/overlay/dialog";
import { Notice } from "../../../components/page/notice";
import { Section } from "../../../components/page/page";
import { PersonName } from "../../../connected/person";
import { RemindButton } from "../../../connected/remind-button";
import { TrusteeList } from "../../../connected/trustee-list";
import { canHash } from "../../../crypto/sha256";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { AppointTrusteesForm } from "./appoint-trustees-form";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");
const TrusteeCeremony = lazy(() => import("./trustee-ceremony"), [], null);

const ROUNDS = ["CERTIFICATE", "POLYNOMIAL", "SHARE"];

interface Props {
  space: Pick<Schemas["Space"], "id" | "name">;
  group: Schemas["TrusteeGroup"];
  userId: string;
  canDismiss: boolean;
  reload(): void;
}

/** Shows a group of trustees, who share the key of secret votes, and their progress in generating that key. */
export function TrusteeGroup({ canDismiss, ...props }: Props) {
  const { space, group, userId, reload } = props;
  const { round, trustees, threshold } = group;
  const kind = round === null ? "ready" : "forming";
  const isMine = trustees.some((one) => one.userId === userId);
  const [replaced, setReplaced] = useState<string | null>(null);
  const path = { spaceId: space.id, groupId: group.id };
  const remind = (trusteeId: string) =>
    api.post("/api/v1/spaces/{spaceId}/trustees/{groupId}/reminders", { path, body: { userId: trusteeId } });
  const actionsOf = ({ userId: id, hasLeft, hasSent }: Schemas["Trustee"]) => (
    <>
      {!hasSent && !hasLeft && id !== userId && (canDismiss || isMine) && <RemindButton onPress={() => remind(id)} />}
      {(!hasSent || hasLeft) && canDismiss && (
        <Button
          kind="small"
          label={text("replace")}
          aria-expanded={replaced === id}
          onClick={() => setReplaced(replaced === id ? null : id)}
        />
      )}
    </>
  );
  const dismiss = async () => {
    const label = text(`${kind}.end`);
    if (await confirm({ title: label, body: <p>{text(`${kind}.end.hint`)}</p>, action: label, isDangerous: true })) {
      await api.delete("/api/v1/spaces/{spaceId}/trustees/{groupId}", { path });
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
        {isMine && (canHash() ? <TrusteeCeremony {...props} /> : <Notice>{text("needs-https")}</Notice>)}
        <TrusteeList
          of={trustees.map((one) => ({
            userId: one.userId,
            isDone: one.hasSent && !one.hasLeft,
            state: stateOf(one),
            actions: actionsOf(one),
          }))}
        />
        {replaced && (
          <AppointTrusteesForm
            key={replaced}
            spaceId={space.id}
            replacing={{ userIds: trustees.map((one) => one.userId), replaced, threshold }}
            onAppointed={() => {
              setReplaced(null);
              reload();
            }}
          />
        )}
        {trustees.some(({ hasLeft }) => hasLeft) && <p class="error">{text("left.hint")}</p>}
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
