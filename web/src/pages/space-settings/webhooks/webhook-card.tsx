import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { evictResponse } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { FormButton } from "../../../components/form/form-button";
import { ListItem } from "../../../components/list/list-item";
import { UndoNotice } from "../../../components/list/undo-notice";
import { confirm } from "../../../components/overlay/dialog";
import { Disclosure } from "../../../components/page/disclosure";
import { Badge } from "../../../components/text/badge";
import { PersonName } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import { DeliveryLog } from "./delivery-log";
import { TestResult } from "./test-result";
import { eventName, FORMAT_NAMES, toWebhook, WebhookFields } from "./webhook-fields";

const text = messages<typeof import("../../../i18n/manage-webhooks.en.json")>("manage-webhooks");
const WEBHOOK = "/api/v1/spaces/{spaceId}/webhooks/{webhookId}";

/** A webhook in a list: its URL, events and delivery log, with buttons to edit, pause or remove it. */
export function WebhookCard({ webhook: loaded, isNew }: { webhook: Schemas["Webhook"]; isNew: boolean }) {
  const [webhook, setWebhook] = useState(loaded);
  const [isRemoved, setRemoved] = useState(false);
  // Counts the saves that sent a test message; 0 if the last save sent none.
  const [tests, setTests] = useState(isNew ? 1 : 0);
  const { id, spaceId, url, format, events, active, gone } = webhook;
  const isChat = format !== "JSON";
  const path = { spaceId, webhookId: id };
  const change = async (body: Schemas["WebhookRequest"]) => {
    // The list has no ETag, so load the webhook first.
    const { etag } = await api.get(WEBHOOK, { path });
    setWebhook((await api.put(WEBHOOK, { path, body, ifMatch: etag })).data);
    evictResponse(`${WEBHOOK}/deliveries`, { path });
    setTests(body.active ? tests + 1 : 0);
  };
  // Reloads the webhook, because a failed test may have disabled it. Errors are ignored: the failure is shown anyway.
  const refresh = () =>
    api.get(WEBHOOK, { path }).then(
      ({ data }) => setWebhook(data),
      () => {},
    );
  const remove = async () => {
    // The page knows only the masked URL of a chat webhook, so it cannot offer undo. Ask first.
    const ask = { title: text("remove.of", { url }), body: text("remove.chat"), action: text("remove") };
    if (!isChat || (await confirm({ ...ask, isDangerous: true }))) {
      await api.delete(WEBHOOK, { path });
      setRemoved(true);
    }
  };
  const restore = async () => {
    const body = { url, events, active };
    setWebhook((await api.post("/api/v1/spaces/{spaceId}/webhooks", { path: { spaceId }, body })).data);
    setRemoved(false);
  };
  if (isRemoved) {
    return isChat ? (
      <p role="status">{text("removed", { url })}</p>
    ) : (
      <UndoNotice undo={text("restore")} onUndo={restore}>
        {text("removed", { url })}
      </UndoNotice>
    );
  }
  return (
    <ListItem
      actions={
        <>
          <FormButton
            label={text("change")}
            ariaLabel={text("change.of", { url })}
            title={text("change")}
            action={text("save")}
            onSubmit={(_, all) => change({ ...toWebhook(all), active: active || gone })}
          >
            <WebhookFields webhook={webhook} />
          </FormButton>
          <ActionButton
            kind="small"
            ariaLabel={text(active ? "pause.of" : "resume.of", { url })}
            onPress={() => change({ url, events, active: !active })}
          >
            {text(active ? "pause" : "resume")}
          </ActionButton>
          <ActionButton kind="small" ariaLabel={text("remove.of", { url })} onPress={remove}>
            {text("remove")}
          </ActionButton>
        </>
      }
    >
      <h3 dir="ltr">{url.replace("https://", "")}</h3>
      <div class="facts">
        <Badge tone={active ? "good" : "quiet"}>{text(active ? "active" : "paused")}</Badge>
        {isChat && <span>{FORMAT_NAMES[format]}</span>}
        <span>{events.map(eventName).join(" · ")}</span>
        <span>{text.with("by", { name: <PersonName id={webhook.createdBy} /> })}</span>
      </div>
      {isChat && tests > 0 && <TestResult key={tests} path={path} onFailed={refresh} />}
      {gone && <p class="error">{text("gone")}</p>}
      <Disclosure title={text("log")}>{() => <DeliveryLog path={path} />}</Disclosure>
    </ListItem>
  );
}
