import { useState } from "preact/hooks";
import { account, end } from "../../api/account/session";
import { api } from "../../api/client";
import { Press } from "../../parts/form/press";
import { Page } from "../../parts/page/page";
import { words } from "../../words/words";
import { type LinkProps, WaysOn } from "./closed";

const text = words<typeof import("../../words/link.en.json")>("link");

/** Confirms an address, changes to it, or takes a change back. */
export function AddressLink({ link, token }: LinkProps) {
  const kind = link.kind as "CONFIRM_ADDRESS" | "CHANGE_ADDRESS" | "UNDO_ADDRESS_CHANGE";
  const [isDone, setDone] = useState(false);
  const values = { address: <bdi>{link.address}</bdi>, handle: <bdi>@{link.words["handle"]}</bdi> };
  const send = async () => {
    await api.post("/api/v1/links/{token}", { path: { token }, body: {} });
    if (kind === "UNDO_ADDRESS_CHANGE" && account.value?.handle === link.words["handle"]) {
      end();
    }
    setDone(true);
  };
  return isDone ? (
    <Page key="done" title={text(`${kind}.done`)} lead={text.with(`${kind}.next`, values)} narrow isNext>
      <WaysOn />
    </Page>
  ) : (
    <Page key="ask" title={text(kind)} lead={text.with(`${kind}.lead`, values)} narrow>
      <p class="row">
        <Press kind="primary" onPress={send}>
          {text(`${kind}.do`)}
        </Press>
      </p>
    </Page>
  );
}
