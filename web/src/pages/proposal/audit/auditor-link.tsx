import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { CopyButton } from "../../../components/text/copy-button";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

const ROUTE = "/api/v1/proposals/{id}/auditor-link";

/** Lets an admin make and end the link by which an auditor reads this vote. */
export default function AuditorLink({ id }: { id: string }) {
  const path = { id };
  const stored = useGet(ROUTE, { path }).data;
  const [changed, setChanged] = useState<Schemas["AuditorLink"] | null>(null);
  const link = changed ?? stored;
  return (
    <div class="stack">
      <p>{text("auditor.hint")}</p>
      <div class="stack" role="status">
        {link?.expiresAt && <p>{text("auditor.until", { date: formatDate(new Date(link.expiresAt)) })}</p>}
        {changed && !changed.expiresAt && <p>{text("auditor.ended")}</p>}
        {link?.path && (
          <>
            <p>{text("auditor.once")}</p>
            <code class="secret" dir="ltr">
              {location.origin + link.path}
            </code>
          </>
        )}
      </div>
      {link && (
        <div class="row">
          {link.path && <CopyButton value={location.origin + link.path} />}
          {link.expiresAt ? (
            <ActionButton
              key="end"
              kind="danger"
              onPress={async () => setChanged((await api.delete(ROUTE, { path })).data)}
            >
              {text("auditor.end")}
            </ActionButton>
          ) : (
            <ActionButton key="make" onPress={async () => setChanged((await api.post(ROUTE, { path })).data)}>
              {text("auditor.make")}
            </ActionButton>
          )}
        </div>
      )}
    </div>
  );
}
