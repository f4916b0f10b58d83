import { useState } from "preact/hooks";
import { api } from "../../api/client";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ActionButton } from "../../components/form/action-button";
import { ButtonLink } from "../../components/form/button";
import { Page } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { ClosedLink, LoadingLink } from "./link-states";
import { useLinkToken, useMailLanguage } from "./use-link-token";

const text = messages<typeof import("../../i18n/link.en.json")>("link");
const kinds = messages<typeof import("../../i18n/notification-settings.en.json")>("notification-settings");

const ROUTE = "/api/v1/notifications/unsubscribe/{token}";

/** The page behind the unsubscribe link of a mail. It needs no sign-in. */
export default function UnsubscribePage() {
  const token = useLinkToken();
  const { data, problem, reload } = useGet(token === "" ? null : ROUTE, { path: { token } });
  const [isDone, setDone] = useState(false);
  useMailLanguage(data?.language);
  if (data === null) {
    return token === "" ? <ClosedLink problem={null} /> : <LoadingLink problem={problem} reload={reload} />;
  }
  const stop = async (scope: Schemas["UnsubscribeScope"]) => {
    await api.post(ROUTE, { path: { token }, body: { scope } });
    setDone(true);
  };
  const { hasAccount } = data;
  const settings = hasAccount && <a href="/notifications/settings">{text("stop.settings")}</a>;
  return isDone ? (
    <Page
      key="done"
      title={text("stop.done")}
      lead={text(hasAccount ? "stop.still" : "stop.address")}
      narrow
      isNextStep
    >
      <p class="row">
        <ButtonLink kind="primary" label={text("home")} href="/" />
        {settings}
      </p>
    </Page>
  ) : (
    <Page
      key="ask"
      title={text("stop")}
      lead={data.kind && text("stop.lead", { kind: kinds.find(data.kind) ?? "" })}
      narrow
    >
      <div class="stack">
        <p class="row">
          {data.kind && (
            <ActionButton kind="primary" onPress={() => stop("KIND")}>
              {text("stop.kind")}
            </ActionButton>
          )}
          {hasAccount && (
            <ActionButton kind={data.kind ? "" : "primary"} onPress={() => stop("ALL")}>
              {text("stop.all")}
            </ActionButton>
          )}
        </p>
        {settings && <p>{settings}</p>}
      </div>
    </Page>
  );
}
