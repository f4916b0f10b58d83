import { useState } from "preact/hooks";
import { CurrentPasswordField } from "../../../account/recent-sign-in";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { Button } from "../../../components/form/button";
import { ChoiceGroup, Field, Options, Select } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { Dialog } from "../../../components/overlay/dialog";
import { Notice } from "../../../components/page/notice";
import { CopyButton } from "../../../components/text/copy-button";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/settings.en.json")>("settings");

const SCOPES: readonly Schemas["TokenScope"][] = ["READ", "VOTE", "MANAGE"];
const DAYS = [7, 30, 90, 365];
const DEFAULT_DAYS = 90;

/** The dialog that creates an API token and shows it once. */
export function NewApiTokenDialog({ onCreated, onClose }: { onCreated(): void; onClose(): void }) {
  const [token, setToken] = useState<string | null>(null);
  const send = async ({ name = "", scope = "", days = "", currentPassword = "" }) => {
    const body = {
      name: name.trim(),
      scope: SCOPES.find((one) => one === scope) ?? "READ",
      expiresInDays: Number(days),
      currentPassword,
    };
    const { data } = await api.post("/api/v1/users/me/tokens", { body });
    setToken(data.token);
    onCreated();
  };
  return (
    <Dialog title={text(token === null ? "token.add" : "token.made")} onClose={onClose}>
      {token === null ? (
        <Form action={text("token.make")} onSubmit={send}>
          <Field name="name" label={text("token.name")} maxLength={100} autocomplete="off" required autofocus />
          <ChoiceGroup
            name="scope"
            label={text("token.scope")}
            options={SCOPES.map((one) => ({
              value: one,
              label: text(`scope.${one}`),
              hint: text(`scope.${one}.hint`),
            }))}
            value={["READ"]}
          />
          <Select name="days" label={text("token.days")}>
            <Options of={DAYS} selected={DEFAULT_DAYS} label={(count) => text("days", { count })} />
          </Select>
          <CurrentPasswordField />
        </Form>
      ) : (
        <CreatedToken token={token} onClose={onClose} />
      )}
    </Dialog>
  );
}

function CreatedToken({ token, onClose }: { token: string; onClose(): void }) {
  return (
    <>
      <Notice>{text("token.once")}</Notice>
      <code class="secret" dir="ltr">
        {token}
      </code>
      <div class="row">
        <CopyButton value={token} />
        <Button kind="small" label={text("token.done")} onClick={onClose} />
      </div>
    </>
  );
}
