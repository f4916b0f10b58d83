import { useState } from "preact/hooks";
import { api } from "../../api/client";
import { Button } from "../../components/form/button";
import { EmailField } from "../../components/form/field";
import { Form } from "../../components/form/form";
import { Disclosure } from "../../components/page/disclosure";
import { Page } from "../../components/page/page";
import { SignInLink } from "../../components/page/sign-in-link";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/register.en.json")>("register");

/** The page that requests a link to reset the password. It never reveals whether an address has an account. */
export default function ForgotPasswordPage() {
  const [sentTo, setSentTo] = useState<string | null>(null);
  const send = async ({ email = "" }) => {
    await api.post("/api/v1/auth/forgot-password", { body: { email: email.trim() } });
    setSentTo(email.trim());
  };
  if (sentTo !== null) {
    return <MailSentPage to={sentTo} onBack={() => setSentTo(null)} />;
  }
  return (
    <Page key="ask" title={text("forgot")} narrow>
      <Form action={text("forgot.send")} onSubmit={send} secondaryAction={<a href="#sign-in">{text("sign-in")}</a>}>
        <EmailField name="email" label={text("email")} autocomplete="email" required />
      </Form>
    </Page>
  );
}

function MailSentPage({ to, onBack }: { to: string; onBack(): void }) {
  return (
    <Page
      key="sent"
      title={text("mail")}
      lead={text.with("forgot.sent", { address: <bdi>{to}</bdi> })}
      narrow
      isNextStep
    >
      <div class="stack" role="status">
        <p class="row">
          <SignInLink />
          <Button label={text("forgot.other")} onClick={onBack} />
        </p>
        <Disclosure title={text("forgot.none")}>
          {() => (
            <>
              <p>{text("forgot.no-mail")}</p>
              <p>
                <a href="/register">{text("title")}</a>
              </p>
            </>
          )}
        </Disclosure>
      </div>
    </Page>
  );
}
