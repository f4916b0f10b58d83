// Signs in without a password: sends a mail, takes its code, and then a second factor if the account has one.

import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { type SecondStep, signInByCode } from "../../api/account/sign-in";
import { api } from "../../api/client";
import { ActionButton } from "../../components/form/action-button";
import { Button } from "../../components/form/button";
import { EmailField, Field } from "../../components/form/field";
import { Form } from "../../components/form/form";
import { toast } from "../../components/overlay/toast";
import { Disclosure } from "../../components/page/disclosure";
import { messages } from "../../i18n/messages";
import { saveReturnPath } from "./return-path";
import { SecondFactorForm } from "./second-factor-form";

const text = messages<typeof import("../../i18n/sign-in.en.json")>("sign-in");

/** Requests the mail with the link and the code. The link returns to the current page. */
async function sendSignInMail(email: string): Promise<void> {
  await api.post("/api/v1/auth/login/mail", { body: { email } });
  saveReturnPath();
}

interface Props {
  address?: string;
  /** Shown until the mail is sent. */
  otherWays?: ComponentChildren;
  onDone?(): void;
}

export default function MailSignIn({ address = "", otherWays, onDone }: Props) {
  const [sentTo, setSentTo] = useState<string | null>(null);
  const [typed, setTyped] = useState(address);
  const [step, setStep] = useState<SecondStep | null>(null);
  if (step !== null) {
    const beginAgain = () => {
      toast(text("late"), "danger");
      setStep(null);
      setSentTo(null);
    };
    return <SecondFactorForm step={step} onExpired={beginAgain} onDone={() => onDone?.()} />;
  }
  if (sentTo === null) {
    const send = async ({ email = "" }) => {
      await sendSignInMail(email.trim());
      setSentTo(email.trim());
      setTyped(email);
    };
    return (
      <>
        <Form key="address" takesFocus action={text("mail")} onSubmit={send}>
          <EmailField
            name="email"
            label={text("name")}
            autocomplete="username webauthn"
            defaultValue={typed}
            required
            autofocus
          />
        </Form>
        {otherWays}
      </>
    );
  }
  const send = async ({ code = "" }) => {
    const next = await signInByCode(sentTo, code);
    return next === null ? onDone?.() : setStep(next);
  };
  const resendMail = () => sendSignInMail(sentTo).then(() => toast(text("mail.again.done")));
  return (
    <div class="stack">
      <Form key="code" takesFocus action={text("sign-in")} onSubmit={send}>
        <Field
          name="code"
          label={text("mail.code")}
          hint={text.with("mail.sent", { address: <bdi>{sentTo}</bdi> })}
          inputMode="numeric"
          autocomplete="one-time-code"
          maxLength={32}
          dir="ltr"
          required
        />
      </Form>
      <Disclosure title={text("mail.none")}>
        {() => (
          <>
            <p>{text("mail.missing")}</p>
            <p class="row">
              <ActionButton onPress={resendMail}>{text("mail.again")}</ActionButton>
              <Button label={text("mail.back")} onClick={() => setSentTo(null)} />
            </p>
          </>
        )}
      </Disclosure>
    </div>
  );
}
