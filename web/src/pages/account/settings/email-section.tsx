// The section that shows, confirms and changes the user's e-mail address.
import { useState } from "preact/hooks";
import { CurrentPasswordField } from "../../../account/recent-sign-in";
import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import { ActionButton } from "../../../components/form/action-button";
import { EmailField } from "../../../components/form/field";
import { FormButton } from "../../../components/form/form-button";
import { ListItem } from "../../../components/list/list-item";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { useOnPageReturn } from "../../../components/loading/use-on-page-return";
import { toast } from "../../../components/overlay/toast";
import { Section } from "../../../components/page/page";
import { Badge } from "../../../components/text/badge";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/settings.en.json")>("settings");

/** The suffix of the placeholder that the server gives accounts without an e-mail address. */
const NO_ADDRESS_SUFFIX = "@no-address.invalid";

export function EmailSection() {
  const me = useGet("/api/v1/users/me");
  const [pendingEmail, setPendingEmail] = useState<string | null>(null);
  useOnPageReturn(me.reload);
  const sendAgain = async () => {
    try {
      await api.post("/api/v1/users/me/email/confirmation");
      toast(text("address.sent"));
    } finally {
      // Reload, because the address may have been confirmed elsewhere.
      me.reload();
    }
  };
  const change = async ({ email = "", currentPassword = "" }) => {
    await api.put("/api/v1/users/me/email", { body: { email: email.trim(), currentPassword } });
    setPendingEmail(email.trim());
  };
  return (
    <Section title={text("address")}>
      <Await of={me} fallback={<Skeleton rows={1} />}>
        {({ email, emailVerifiedAt }) => (
          <ListItem
            actions={
              <>
                {!emailVerifiedAt && !email.endsWith(NO_ADDRESS_SUFFIX) && (
                  <ActionButton kind="small" onPress={sendAgain}>
                    {text("address.again")}
                  </ActionButton>
                )}
                <FormButton
                  label={text(email.endsWith(NO_ADDRESS_SUFFIX) ? "address.add" : "address.change")}
                  title={text("address.change")}
                  action={text("address.send")}
                  onSubmit={change}
                >
                  <NewEmailFields />
                </FormButton>
              </>
            }
          >
            <div role="status">
              {email.endsWith(NO_ADDRESS_SUFFIX) ? (
                <NoEmailHint />
              ) : (
                <CurrentEmail email={email} isConfirmed={emailVerifiedAt !== null} />
              )}
              {pendingEmail !== null && pendingEmail !== email && (
                <p>{text.with("address.wanted", { address: <bdi>{pendingEmail}</bdi> })}</p>
              )}
            </div>
          </ListItem>
        )}
      </Await>
    </Section>
  );
}

function CurrentEmail({ email, isConfirmed }: { email: string; isConfirmed: boolean }) {
  return (
    <>
      <p class="row">
        <bdi>{email}</bdi>
        <Badge tone={isConfirmed ? "good" : "accent"}>{text(isConfirmed ? "address.confirmed" : "address.open")}</Badge>
      </p>
      {!isConfirmed && <p class="quiet">{text("address.open.hint")}</p>}
    </>
  );
}

function NoEmailHint() {
  return (
    <>
      <p>{text("address.none")}</p>
      <p class="quiet">{text("address.none.hint")}</p>
    </>
  );
}

function NewEmailFields() {
  return (
    <>
      <EmailField
        name="email"
        label={text("address.new")}
        hint={text("address.new.hint")}
        autocomplete="email"
        maxLength={254}
        required
        autofocus
      />
      <CurrentPasswordField />
    </>
  );
}
