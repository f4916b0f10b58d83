import "../common";
import { useState } from "preact/hooks";
import { type SecondStep, signInByCode } from "../api/account/sign-in";
import { api } from "../api/client";
import { Field } from "../parts/form/field";
import { Form } from "../parts/form/form";
import { Press } from "../parts/form/press";
import { Notice } from "../parts/page/notice";
import { toast } from "../parts/window/toast";
import { words } from "../words/words";
import { rememberReturn } from "./return";
import { SecondFactor } from "./second-factor";

const text = words<typeof import("../words/sign-in.en.json")>("sign-in");

/** Asks for the mail with the link and the code. Its link leads back to this page. */
export async function sendSignInMail(email: string): Promise<void> {
  await api.post("/api/v1/auth/login/mail", { body: { email } });
  rememberReturn();
}

interface Props {
  address?: string;
  /** Whether the mail to `address` is on its way already. */
  isSent?: boolean;
  onDone?(): void;
}

/** Signs in without a password: sends the mail, then takes its code and a second factor where there is one. */
export default function MailSignIn({ address = "", isSent = false, onDone }: Props) {
  const [sentTo, setSentTo] = useState(isSent ? address : null);
  const [step, setStep] = useState<SecondStep | null>(null);
  if (step !== null) {
    const beginAgain = () => {
      toast(text("late"), "danger");
      setStep(null);
      setSentTo(null);
    };
    return <SecondFactor step={step} onLate={beginAgain} onDone={() => onDone?.()} />;
  }
  if (sentTo === null) {
    const send = async ({ email = "" }) => {
      await sendSignInMail(email.trim());
      setSentTo(email.trim());
    };
    return (
      <Form key="address" action={text("mail")} onSend={send}>
        <Field
          name="email"
          label={text("name")}
          hint={text("mail.hint")}
          type="email"
          autocomplete="email"
          defaultValue={address}
          dir="ltr"
          required
          autofocus
        />
      </Form>
    );
  }
  const send = async ({ code = "" }) => {
    const next = await signInByCode(sentTo, code);
    return next === null ? onDone?.() : setStep(next);
  };
  const again = () => sendSignInMail(sentTo).then(() => toast(text("mail.again.done")));
  return (
    <div class="stack">
      <div role="status">
        <Notice icon="bell">
          <p>{text.with("mail.sent", { address: <bdi>{sentTo}</bdi> })}</p>
        </Notice>
      </div>
      <Form
        key="code"
        action={text("sign-in")}
        onSend={send}
        beside={<Press onPress={again}>{text("mail.again")}</Press>}
      >
        <Field
          name="code"
          label={text("mail.code")}
          inputMode="numeric"
          autocomplete="one-time-code"
          maxLength={32}
          dir="ltr"
          required
        />
      </Form>
      <p class="quiet small">{text("mail.missing")}</p>
    </div>
  );
}
