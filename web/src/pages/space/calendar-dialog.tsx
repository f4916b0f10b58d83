import { useState } from "preact/hooks";
import { api } from "../../api/client";
import type { Schemas } from "../../api/types";
import { ActionButton } from "../../components/form/action-button";
import { ButtonLink } from "../../components/form/button";
import { Dialog } from "../../components/overlay/dialog";
import { CopyButton } from "../../components/text/copy-button";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/space.en.json")>("space");

/** The dialog that subscribes a calendar app to the votes of a space. */
export function CalendarDialog({ space, onClose }: { space: Schemas["Space"]; onClose(): void }) {
  const isSecret = space.visibility === "PRIVATE";
  const [path, setPath] = useState(isSecret ? null : `/api/v1/proposals/calendar?spaceId=${space.id}`);
  const createSecretUrl = async () => {
    const { data } = await api.post("/api/v1/proposals/calendar/address", { query: { spaceId: space.id } });
    setPath(data.path);
  };
  return (
    <Dialog title={text("calendar")} onClose={onClose}>
      <p>{text("calendar.lead")}</p>
      {path === null ? (
        <>
          <p>{text("calendar.secret")}</p>
          <ActionButton kind="primary" onPress={createSecretUrl}>
            {text("calendar.make")}
          </ActionButton>
        </>
      ) : (
        <Subscription path={path} isSecret={isSecret} />
      )}
    </Dialog>
  );
}

/** Some calendar apps fetch `webcal:` over plain HTTP, so a secret URL is offered for copying first. */
function Subscription({ path, isSecret }: { path: string; isSecret: boolean }) {
  const link = (
    <ButtonLink
      kind={isSecret ? "" : "primary"}
      label={text("calendar.open")}
      href={`webcal://${location.host}${path}`}
    />
  );
  const address = (
    <div class="stack">
      <code class="address" dir="ltr">
        {location.origin + path}
      </code>
      <CopyButton value={location.origin + path} />
    </div>
  );
  return isSecret ? (
    <>
      <p>{text("calendar.copy-secret")}</p>
      {address}
      <p class="quiet">{text("calendar.kept")}</p>
      <p class="quiet">{text("calendar.open-secret")}</p>
      {link}
    </>
  ) : (
    <>
      {link}
      <p class="quiet">{text("calendar.copy")}</p>
      {address}
    </>
  );
}
