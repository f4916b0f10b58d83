import { useState } from "preact/hooks";
import { deviceNameOf } from "../../../account/device-name";
import { withRecentSignIn } from "../../../account/recent-sign-in";
import { RecoveryCodesDialog } from "../../../account/recovery-codes-dialog";
import { addPasskey } from "../../../api/account/passkeys";
import type { Account } from "../../../api/account/session";
import { hasPasskeys } from "../../../api/account/webauthn";
import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Field } from "../../../components/form/field";
import { FormButton } from "../../../components/form/form-button";
import { ListItem } from "../../../components/list/list-item";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { confirm } from "../../../components/overlay/dialog";
import { toast } from "../../../components/overlay/toast";
import { Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { LastUsed } from "./last-used";

const text = messages<typeof import("../../../i18n/settings.en.json")>("settings");

/** The section that lists, adds, renames and removes the user's passkeys. */
export function PasskeysSection({ user, onChange }: { user: Account; onChange(): void }) {
  const passkeys = useGet("/api/v1/auth/passkeys");
  const [codes, setCodes] = useState<readonly string[]>([]);
  const handleChange = () => {
    passkeys.reload();
    onChange();
  };
  const add = async ({ name = "" }) => {
    const newCodes = await withRecentSignIn(() => addPasskey(name.trim()));
    if (newCodes !== null) {
      toast(text("passkey.added"));
      setCodes(newCodes);
      handleChange();
    }
  };
  return (
    <Section title={text("passkeys")}>
      <p class="quiet">{text("passkeys.hint")}</p>
      <Await of={passkeys} fallback={<Skeleton rows={1} />}>
        {({ items }) => (
          <ul class="cards">
            {items.map((one) => (
              <li key={one.id}>
                <PasskeyCard passkey={one} onChange={handleChange} />
              </li>
            ))}
          </ul>
        )}
      </Await>
      {hasPasskeys() ? (
        <FormButton
          kind=""
          label={text("passkey.add")}
          title={text("passkey.add")}
          action={text("passkey.make")}
          onSubmit={add}
        >
          <NameField value={deviceNameOf(navigator.userAgent)} />
        </FormButton>
      ) : (
        <p>{text("passkeys.unknown")}</p>
      )}
      {codes.length > 0 && <RecoveryCodesDialog codes={codes} handle={user.handle} onClose={() => setCodes([])} />}
    </Section>
  );
}

function PasskeyCard({ passkey, onChange }: { passkey: Schemas["Passkey"]; onChange(): void }) {
  const { id, name, synced, lastUsedAt } = passkey;
  const path = { id };
  const rename = async ({ name: next = "" }) => {
    await api.put("/api/v1/auth/passkeys/{id}", { path, body: { name: next.trim() } });
    onChange();
  };
  const remove = async () => {
    const ask = {
      title: text("passkey.remove.title", { name }),
      body: text("passkey.remove.body"),
      action: text("remove"),
      isDangerous: true,
    };
    if ((await confirm(ask)) && (await withRecentSignIn(() => api.delete("/api/v1/auth/passkeys/{id}", { path })))) {
      onChange();
    }
  };
  return (
    <ListItem
      actions={
        <>
          <FormButton label={text("rename")} title={text("rename")} action={text("save")} onSubmit={rename}>
            <NameField value={name} />
          </FormButton>
          <ActionButton kind="small danger" onPress={remove}>
            {text("remove")}
          </ActionButton>
        </>
      }
    >
      <h3 dir="auto">{name}</h3>
      <p class="quiet small">
        {text(synced ? "passkey.synced" : "passkey.here")} · <LastUsed at={lastUsedAt} />
      </p>
    </ListItem>
  );
}

function NameField({ value }: { value: string }) {
  return <Field name="name" label={text("passkey.name")} defaultValue={value} maxLength={100} required autofocus />;
}
