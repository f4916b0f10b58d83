import { useState } from "preact/hooks";
import { account, endSession } from "../../api/account/session";
import { api } from "../../api/client";
import { ActionButton } from "../../components/form/action-button";
import { Page } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { type LinkProps, NextStepLinks } from "./link-states";

const text = messages<typeof import("../../i18n/link.en.json")>("link");

/** Handles a link that confirms an e-mail address, changes to it, or undoes the change. */
export function EmailAddressLink({ link, token }: LinkProps) {
  const kind = link.kind as "CONFIRM_ADDRESS" | "CHANGE_ADDRESS" | "UNDO_ADDRESS_CHANGE";
  const [isDone, setDone] = useState(false);
  const values = { address: <bdi>{link.address}</bdi>, handle: <bdi>@{link.words["handle"]}</bdi> };
  const send = async () => {
    await api.post("/api/v1/links/{token}", { path: { token }, body: {} });
    if (kind === "UNDO_ADDRESS_CHANGE" && account.value?.handle === link.words["handle"]) {
      endSession();
    }
    setDone(true);
  };
  return isDone ? (
    <Page key="done" title={text(`${kind}.done`)} lead={text.with(`${kind}.next`, values)} narrow isNextStep>
      <NextStepLinks />
    </Page>
  ) : (
    <Page key="ask" title={text(kind)} lead={text.with(`${kind}.lead`, values)} narrow>
      <p class="row">
        <ActionButton kind="primary" onPress={send}>
          {text(`${kind}.do`)}
        </ActionButton>
      </p>
    </Page>
  );
}
