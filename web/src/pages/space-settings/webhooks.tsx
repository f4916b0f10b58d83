import { useState } from "preact/hooks";
import { api } from "../../api/client";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { Form } from "../../components/form/form";
import { EmptyState } from "../../components/list/empty-state";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Disclosure } from "../../components/page/disclosure";
import { CopyButton } from "../../components/text/copy-button";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { SpaceSettingsLayout } from "./layout";
import { WebhookCard } from "./webhooks/webhook-card";
import { toWebhook, WebhookFields } from "./webhooks/webhook-fields";

const text = messages<typeof import("../../i18n/manage-webhooks.en.json")>("manage-webhooks");

/** The settings page that lists and adds a space's webhooks. */
export default function WebhooksPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceSettingsLayout slug={slug} part="webhooks" isList>
      {({ space }) => <WebhookList spaceId={space.id} />}
    </SpaceSettingsLayout>
  );
}

function WebhookList({ spaceId }: { spaceId: string }) {
  const webhooks = useGet("/api/v1/spaces/{spaceId}/webhooks", { path: { spaceId } });
  const [added, setAdded] = useState<readonly Schemas["Webhook"][]>([]);
  const add = async (_: unknown, all: FormData) => {
    const { data } = await api.post("/api/v1/spaces/{spaceId}/webhooks", { path: { spaceId }, body: toWebhook(all) });
    setAdded([data, ...added]);
  };
  return (
    <Await of={webhooks} fallback={<Skeleton rows={2} lines={3} />}>
      {({ items }) => {
        const addedIds = new Set(added.map(({ id }) => id));
        const all = [...added, ...items.filter(({ id }) => !addedIds.has(id))];
        return (
          <div class="stack">
            <Form key={added.length} action={text("add")} onSubmit={add} takesFocus={added.length > 0}>
              <WebhookFields />
            </Form>
            {all.length === 0 ? (
              <EmptyState icon="globe" title={text("none")} />
            ) : (
              <ul class="cards">
                {all.map((webhook) => (
                  <li key={webhook.id}>
                    <WebhookCard webhook={webhook} isNew={addedIds.has(webhook.id)} />
                  </li>
                ))}
              </ul>
            )}
            <Disclosure title={text("key")}>{() => <SigningKey spaceId={spaceId} />}</Disclosure>
          </div>
        );
      }}
    </Await>
  );
}

/** The key with which receivers verify signatures. */
function SigningKey({ spaceId }: { spaceId: string }) {
  const key = useGet("/api/v1/proposals/webhook-key", { query: { spaceId } });
  return (
    <>
      <p>{text("key.what")}</p>
      <Await of={key} fallback={<Skeleton rows={1} lines={1} />}>
        {(found) => (
          <p class="row">
            <code>{found.key}</code>
            <CopyButton value={found.key} />
          </p>
        )}
      </Await>
    </>
  );
}
