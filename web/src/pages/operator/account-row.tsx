import { useState } from "preact/hooks";
import { api } from "../../api/client";
import type { Schemas } from "../../api/types";
import { ActionButton } from "../../components/form/action-button";
import { ButtonLink } from "../../components/form/button";
import { TextArea } from "../../components/form/field";
import type { FormValues } from "../../components/form/form";
import { FormButton } from "../../components/form/form-button";
import { PersonRow } from "../../components/list/people-table";
import { toast } from "../../components/overlay/toast";
import { Person } from "../../components/picture/avatar";
import { Badge } from "../../components/text/badge";
import { formatDate } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import { RowActions } from "./row-actions";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");

/** An account in the operators' list, with buttons to suspend or restore it. */
export function AccountRow({ account: loaded }: { account: Schemas["PlatformAccount"] }) {
  const [account, setAccount] = useState(loaded);
  const { id, handle, displayName: name, avatar, emailConfirmed, status, createdAt, spaces, suspension } = account;
  const path = { userId: id };
  const suspend = async ({ reason = "" }: FormValues) => {
    setAccount((await api.put("/api/v1/operator/accounts/{userId}/suspension", { path, body: { reason } })).data);
    toast(text("suspended", { name }));
  };
  const restore = async () => {
    setAccount((await api.delete("/api/v1/operator/accounts/{userId}/suspension", { path })).data);
    toast(text("restored", { name }));
  };
  const remarks =
    status === "ACTIVE" ? (
      text(account.wallet || emailConfirmed ? "ACTIVE" : "unconfirmed")
    ) : (
      <>
        <Badge tone="danger">{text(status)}</Badge> <bdi>{suspension?.reason}</bdi>
      </>
    );
  return (
    <PersonRow
      person={
        <>
          <Person id={id} name={name} picture={avatar} />{" "}
          <bdi class="quiet small">{account.wallet?.address ?? `@${handle}`}</bdi>
        </>
      }
      cells={[remarks, text("in-spaces", { count: spaces }), formatDate(new Date(createdAt))]}
      actions={
        <RowActions name={name}>
          {status === "ACTIVE" && (
            <FormButton
              label={text("suspend")}
              ariaLabel={text("suspend.of", { name })}
              title={text("suspend.title", { name })}
              action={text("suspend")}
              draft={`suspend/${id}`}
              isDangerous
              onSubmit={suspend}
            >
              <p>{text("suspend.what")}</p>
              <TextArea name="reason" label={text("reason")} hint={text("reason.hint")} required maxLength={500} />
            </FormButton>
          )}
          {status === "SUSPENDED" && (
            <ActionButton kind="small" ariaLabel={text("restore.of", { name })} onPress={restore}>
              {text("restore")}
            </ActionButton>
          )}
          <ButtonLink
            kind="small"
            label={text("history")}
            href={`/operator/audit-log?userId=${id}`}
            aria-label={text("history.of", { name })}
          />
        </RowActions>
      }
    />
  );
}
