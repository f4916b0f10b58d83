import { useEffect, useRef, useState } from "preact/hooks";
import { account } from "../../api/account/session";
import { type SecondStep, signIn, signInByPasskey, startPasskeyAutofill } from "../../api/account/sign-in";
import { hasPasskeys } from "../../api/account/webauthn";
import { useGet } from "../../api/queries";
import { ActionButton } from "../../components/form/action-button";
import { Field } from "../../components/form/field";
import { Form } from "../../components/form/form";
import { Dialog } from "../../components/overlay/dialog";
import { toast } from "../../components/overlay/toast";
import { Notice } from "../../components/page/notice";
import { type DisplayError, describeError } from "../../i18n/errors";
import { messages } from "../../i18n/messages";
import { registerHref } from "../router";
import MailSignIn, { sendSignInMail } from "./mail-sign-in";
import { ProviderButton } from "./provider-button";
import { PasskeyButton, SecondFactorForm } from "./second-factor-form";

const text = messages<typeof import("../../i18n/sign-in.en.json")>("sign-in");

interface Mail {
  address: string;
  isSent: boolean;
}

/** The sign-in dialog: password, mail, passkey or provider, and then a second factor if the account has one. */
export function SignInDialog({ onClose }: { onClose(): void }) {
  const [step, setStep] = useState<SecondStep | null>(null);
  const [mail, setMail] = useState<Mail | null>(comesFromMail() ? { address: "", isSent: false } : null);
  const hasMail = useGet("/api/v1/auth/login/mail").data?.offered ?? true;
  const [isExpired, setExpired] = useState(false);
  // Signing in in another tab counts too.
  useEffect(() => account.watch((user) => user && onClose()), [onClose]);
  const beginAgain = () => {
    setExpired(true);
    setStep(null);
  };
  return (
    <Dialog title={text(step ? "second" : "title")} onClose={onClose}>
      {isExpired && !step && (
        <div role="alert">
          <Notice icon="clock">{text("late")}</Notice>
        </div>
      )}
      {step ? (
        <SecondFactorForm step={step} onExpired={beginAgain} />
      ) : mail && hasMail ? (
        <>
          <MailSignIn {...mail} />
          <p>
            <button type="button" class="button small" onClick={() => setMail(null)}>
              {text("mail.back")}
            </button>
          </p>
        </>
      ) : (
        <PasswordStep hasMail={hasMail} onSecondStep={setStep} onMail={setMail} />
      )}
    </Dialog>
  );
}

/** Trustees and voters who were invited by mail have no password. */
const comesFromMail = () => /#(open-)?result$|\/settings\/trustees$/.test(location.href);

function PasswordStep({
  hasMail,
  onSecondStep,
  onMail,
}: {
  hasMail: boolean;
  onSecondStep(step: SecondStep): void;
  onMail(mail: Mail): void;
}) {
  const typed = useRef("");
  useEffect(() => {
    const controller = new AbortController();
    startPasskeyAutofill(controller.signal).catch((problem: DisplayError) => toast(describeError(problem), "danger"));
    return () => controller.abort();
  }, []);
  const send = async ({ name = "", password = "" }) => {
    const step = await signIn(name.trim(), password);
    if (step) {
      onSecondStep(step);
    }
  };
  // An address that was typed above is not asked for again.
  const byMail = async () => {
    const address = typed.current.trim();
    const isSent = /^[^@\s]+@[^@\s]+\.[^@\s]+$/.test(address);
    if (isSent) {
      await sendSignInMail(address);
    }
    onMail({ address, isSent });
  };
  return (
    <>
      <Form action={text("sign-in")} onSubmit={send} secondaryAction={<a href="/forgot-password">{text("forgot")}</a>}>
        <Field
          name="name"
          label={text("name")}
          autocomplete="username webauthn"
          required
          autofocus
          dir="ltr"
          onInput={({ currentTarget }) => {
            typed.current = currentTarget.value;
          }}
        />
        <Field name="password" label={text("password")} type="password" autocomplete="current-password" required />
      </Form>
      <div class="or">{text("or")}</div>
      <div class="stack">
        {hasMail && (
          <ActionButton kind="wide" onPress={byMail}>
            {text("mail")}
          </ActionButton>
        )}
        {hasPasskeys() && <PasskeyButton ask={signInByPasskey} />}
        <ProviderButton />
      </div>
      <p class="quiet">
        {text("new")} <a href={registerHref()}>{text("register")}</a>
      </p>
    </>
  );
}
