import { useState } from "preact/hooks";
import { type SecondStep, signInByLink } from "../../api/account/sign-in";
import { Press } from "../../parts/form/press";
import { Page } from "../../parts/page/page";
import { takeReturn } from "../../shell/return";
import { navigate } from "../../shell/router";
import { SecondFactor } from "../../shell/second-factor";
import { words } from "../../words/words";
import { type LinkProps, WaysOn } from "./closed";

const text = words<typeof import("../../words/link.en.json")>("link");
const signIn = words<typeof import("../../words/sign-in.en.json")>("sign-in");

/** Signs in by one button, and leads to where the person asked for the mail. */
export function SignInByLink({ link, token }: LinkProps) {
  const [step, setStep] = useState<SecondStep | null>(null);
  const send = async () => {
    const next = await signInByLink({ token });
    return next === null ? goOn() : setStep(next);
  };
  if (step !== null) {
    return <SecondStepPage step={step} />;
  }
  return (
    <Page title={signIn("title")} lead={text.with("SIGN_IN.lead", { address: <bdi>{link.address}</bdi> })} narrow>
      <p class="row">
        <Press kind="primary" onPress={send}>
          {signIn("sign-in")}
        </Press>
      </p>
    </Page>
  );
}

/** Asks for the second factor after a link. */
export function SecondStepPage({ step }: { step: SecondStep }) {
  const [isLate, setLate] = useState(false);
  return (
    <Page title={signIn("second")} lead={isLate && signIn("late")} narrow isNext>
      <div class="stack">
        {isLate ? <WaysOn /> : <SecondFactor step={step} onLate={() => setLate(true)} onDone={goOn} />}
      </div>
    </Page>
  );
}

export function goOn(): Promise<void> {
  return navigate(takeReturn(), { replace: true });
}
