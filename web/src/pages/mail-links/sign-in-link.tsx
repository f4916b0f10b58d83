// Handles a sign-in link, and then a second factor if the account has one.
import { useState } from "preact/hooks";
import { type SecondStep, signInByLink } from "../../api/account/sign-in";
import { ActionButton } from "../../components/form/action-button";
import { Page } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { navigate } from "../../shell/router";
import { takeReturnPath } from "../../shell/sign-in/return-path";
import { SecondFactorForm } from "../../shell/sign-in/second-factor-form";
import { type LinkProps, NextStepLinks } from "./link-states";

const text = messages<typeof import("../../i18n/link.en.json")>("link");
const signIn = messages<typeof import("../../i18n/sign-in.en.json")>("sign-in");

/** Signs in on a button press, and returns to the page where the user requested the mail. */
export function SignInByLink({ link, token }: LinkProps) {
  const [step, setStep] = useState<SecondStep | null>(null);
  const send = async () => {
    const next = await signInByLink({ token });
    return next === null ? returnAfterSignIn() : setStep(next);
  };
  if (step !== null) {
    return <SecondStepPage step={step} />;
  }
  return (
    <Page title={signIn("title")} lead={text.with("SIGN_IN.lead", { address: <bdi>{link.address}</bdi> })} narrow>
      <p class="row">
        <ActionButton kind="primary" onPress={send}>
          {signIn("sign-in")}
        </ActionButton>
      </p>
    </Page>
  );
}

export function SecondStepPage({ step }: { step: SecondStep }) {
  const [isExpired, setExpired] = useState(false);
  return (
    <Page title={signIn("second")} lead={isExpired && signIn("late")} narrow isNextStep>
      <div class="stack">
        {isExpired ? (
          <NextStepLinks />
        ) : (
          <SecondFactorForm step={step} onExpired={() => setExpired(true)} onDone={returnAfterSignIn} />
        )}
      </div>
    </Page>
  );
}

export function returnAfterSignIn(): Promise<void> {
  return navigate(takeReturnPath(), { replace: true });
}
