import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { PagedList } from "../../../components/list/paged-list";
import { Badge } from "../../../components/text/badge";
import { RelativeTime } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import { eventName } from "./webhook-fields";

const text = messages<typeof import("../../../i18n/manage-webhooks.en.json")>("manage-webhooks");
const TONES = { WAITING: "info", DONE: "good", FAILED: "danger" } as const;

interface Path {
  spaceId: string;
  webhookId: string;
}

/** The recent deliveries of a webhook, with each attempt and the receiver's response. */
export function DeliveryLog({ path }: { path: Path }) {
  const deliveries = useList("/api/v1/spaces/{spaceId}/webhooks/{webhookId}/deliveries", { path });
  return (
    <>
      <p>
        <ActionButton kind="small" onPress={async () => deliveries.reload()}>
          {text("log.again")}
        </ActionButton>
      </p>
      <PagedList of={deliveries} empty={<p class="quiet">{text("log.none")}</p>}>
        {(delivery) => <Delivery delivery={delivery} path={path} />}
      </PagedList>
    </>
  );
}

function Delivery({ delivery, path }: { delivery: Schemas["WebhookDelivery"]; path: Path }) {
  const [isSent, setSent] = useState(false);
  const { id, event, state, createdAt, nextAttemptAt, attempts } = delivery;
  const name = eventName(event);
  const send = async () => {
    const request = { path: { ...path, deliveryId: id } };
    await api.post("/api/v1/spaces/{spaceId}/webhooks/{webhookId}/deliveries/{deliveryId}/send", request);
    setSent(true);
  };
  return (
    <div class="delivery">
      <div class="facts">
        <Badge tone={TONES[state]}>{text(state)}</Badge>
        <strong>{name}</strong>
        <RelativeTime at={createdAt} />
      </div>
      <ol>
        {attempts.map(({ attempt, startedAt, detail }) => (
          <li key={attempt}>
            <RelativeTime at={startedAt} /> {detail && <code dir="auto">{detail}</code>}
          </li>
        ))}
      </ol>
      {nextAttemptAt && <p class="quiet">{text.with("next", { when: <RelativeTime at={nextAttemptAt} /> })}</p>}
      {isSent ? (
        <p role="status">{text("sent-again")}</p>
      ) : (
        state !== "WAITING" && (
          <ActionButton kind="small" ariaLabel={text("send.of", { name })} onPress={send}>
            {text("send")}
          </ActionButton>
        )
      )}
    </div>
  );
}
