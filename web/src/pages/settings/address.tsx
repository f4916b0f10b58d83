import { useState } from "preact/hooks";
import { CurrentPassword } from "../../account/recently";
import { api } from "../../api/client";
import { useGet } from "../../api/use";
import { Field } from "../../parts/form/field";
import { FormButton } from "../../parts/form/form-button";
import { Press } from "../../parts/form/press";
import { Entry } from "../../parts/list/entry";
import { useBack } from "../../parts/loading/back";
import { Show } from "../../parts/loading/loaded";
import { Skeleton } from "../../parts/loading/skeleton";
import { Section } from "../../parts/page/page";
import { Badge } from "../../parts/text/badge";
import { toast } from "../../parts/window/toast";
import { words } from "../../words/words";

const text = words<typeof import("../../words/settings.en.json")>("settings");

/** What the server writes for accounts without an address. */
const NONE = "@no-address.invalid";

/** My e-mail address. It is confirmed by a link, which opens another tab. */
export function Address() {
  const me = useGet("/api/v1/users/me");
  const [wanted, setWanted] = useState<string | null>(null);
  useBack(me.again);
  const sendAgain = async () => {
    try {
      await api.post("/api/v1/users/me/email/confirmation");
      toast(text("address.sent"));
    } finally {
      // It may have been confirmed elsewhere.
      me.again();
    }
  };
  const change = async ({ email = "", currentPassword = "" }) => {
    await api.put("/api/v1/users/me/email", { body: { email: email.trim(), currentPassword } });
    setWanted(email.trim());
  };
  return (
    <Section title={text("address")}>
      <Show of={me} waiting={<Skeleton rows={1} />}>
        {({ email, emailVerifiedAt }) => (
          <Entry
            actions={
              <>
                {!emailVerifiedAt && !email.endsWith(NONE) && (
                  <Press kind="small" onPress={sendAgain}>
                    {text("address.again")}
                  </Press>
                )}
                <FormButton
                  label={text(email.endsWith(NONE) ? "address.add" : "address.change")}
                  title={text("address.change")}
                  action={text("address.send")}
                  onSend={change}
                >
                  <NewAddress />
                </FormButton>
              </>
            }
          >
            <div role="status">
              {email.endsWith(NONE) ? <NoAddress /> : <Present email={email} isConfirmed={emailVerifiedAt !== null} />}
              {wanted !== null && wanted !== email && (
                <p>{text.with("address.wanted", { address: <bdi>{wanted}</bdi> })}</p>
              )}
            </div>
          </Entry>
        )}
      </Show>
    </Section>
  );
}

function Present({ email, isConfirmed }: { email: string; isConfirmed: boolean }) {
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

function NoAddress() {
  return (
    <>
      <p>{text("address.none")}</p>
      <p class="quiet">{text("address.none.hint")}</p>
    </>
  );
}

function NewAddress() {
  return (
    <>
      <Field
        name="email"
        label={text("address.new")}
        hint={text("address.new.hint")}
        type="email"
        autocomplete="email"
        maxLength={254}
        dir="ltr"
        required
        autofocus
      />
      <CurrentPassword />
    </>
  );
}
