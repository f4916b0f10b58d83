import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { account } from "../../api/account/session";
import { type SecondStep, signIn, signInByPasskey, startPasskeyAutofill } from "../../api/account/sign-in";
import { hasPasskeys } from "../../api/account/webauthn";
import { useGet } from "../../api/queries";
import { Button } from "../../components/form/button";
import { Field } from "../../components/form/field";
import { Form } from "../../components/form/form";
import { Dialog } from "../../components/overlay/dialog";
import { toast } from "../../components/overlay/toast";
import { Notice } from "../../components/page/notice";
import { type DisplayError, describeError } from "../../i18n/errors";
import { messages } from "../../i18n/messages";
import { isStorageBlocked } from "../../storage";
import { registerHref } from "../router";
import MailSignIn from "./mail-sign-in";
import { ProviderButtons } from "./provider-buttons";
import { PasskeyButton, SecondFactorForm } from "./second-factor-form";
import { type SignInOffers, useSignInOffers } from "./use-sign-in-offers";

const text = messages<typeof import("../../i18n/sign-in.en.json")>("sign-in");

/** The sign-in dialog. It offers sign-in by e-mail first, because invited members have no password. */
export default function SignInDialog({ onClose }: { onClose(): void }) {
  const [step, setStep] = useState<SecondStep | null>(null);
  const [wantsPassword, setWantsPassword] = useState(false);
  const [isExpired, setExpired] = useState(false);
  const [isBlocked] = useState(isStorageBlocked);
  const hasMail = useGet("/api/v1/auth/login/mail").data?.offered ?? true;
  const offers = useSignInOffers();
  const byMail = hasMail && !wantsPassword;
  const address = useRef("");
  // Signing in in another tab counts too.
  useEffect(() => account.watch((user) => user && onClose()), [onClose]);
  if (offers === null) {
    return null;
  }
  const keepAddress = ({ target }: Event) => {
    if (target instanceof HTMLInputElement && (target.name === "email" || target.name === "name")) {
      address.current = target.value;
    }
  };
  const beginAgain = () => {
    setExpired(true);
    setStep(null);
  };
  const otherWays = (
    <OtherWays offers={offers}>
      {hasMail && <Button label={text(byMail ? "by-password" : "by-mail")} onClick={() => setWantsPassword(byMail)} />}
    </OtherWays>
  );
  return (
    <Dialog title={text(step ? "second" : "sign-in")} onClose={onClose}>
      {!step && (isExpired || isBlocked) && (
        <div role="alert">
          <Notice>{text(isExpired ? "late" : "no-storage")}</Notice>
        </div>
      )}
      <div class="stack sign-in" onInput={keepAddress}>
        {step ? (
          <SecondFactorForm step={step} onExpired={beginAgain} />
        ) : byMail ? (
          <MailSignIn address={address.current} otherWays={otherWays} />
        ) : (
          <>
            <PasswordForm address={address.current} onSecondStep={setStep} />
            {otherWays}
          </>
        )}
      </div>
    </Dialog>
  );
}

function PasswordForm({ address, onSecondStep }: { address: string; onSecondStep(step: SecondStep | null): void }) {
  const send = async ({ name = "", password = "" }) => onSecondStep(await signIn(name.trim(), password));
  return (
    <Form
      action={text("sign-in")}
      onSubmit={send}
      secondaryAction={<a href="/forgot-password">{text("forgot")}</a>}
      takesFocus
    >
      <Field
        name="name"
        label={text("name")}
        autocomplete="username webauthn"
        defaultValue={address}
        required
        autofocus
        dir="ltr"
      />
      <Field name="password" label={text("password")} type="password" autocomplete="current-password" required />
    </Form>
  );
}

function OtherWays({ offers, children }: { offers: SignInOffers; children: ComponentChildren }) {
  useEffect(() => {
    const controller = new AbortController();
    startPasskeyAutofill(controller.signal).catch((problem: DisplayError) => toast(describeError(problem), "danger"));
    return () => controller.abort();
  }, []);
  return (
    <div class="other-ways">
      {children}
      {hasPasskeys() && <PasskeyButton ask={signInByPasskey} />}
      <ProviderButtons {...offers} />
      <a href={registerHref()}>{text("register")}</a>
    </div>
  );
}
