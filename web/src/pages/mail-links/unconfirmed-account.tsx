import { useState } from "preact/hooks";
import { account } from "../../api/account/session";
import { type SecondStep, signIn } from "../../api/account/sign-in";
import { Button } from "../../components/form/button";
import { Field } from "../../components/form/field";
import { Form } from "../../components/form/form";
import { messages } from "../../i18n/messages";
import { SecondFactorForm } from "../../shell/sign-in/second-factor-form";
import { useStore } from "../../store";

const text = messages<typeof import("../../i18n/link.en.json")>("link");
const signInText = messages<typeof import("../../i18n/sign-in.en.json")>("sign-in");

interface Props {
  address: string;
  handle: string;
  onJoin(): Promise<void>;
  onReject(): void;
}

/**
 * Lets an invitee join with an existing account whose e-mail address matches the invitation but is not confirmed. They
 * prove that the account is theirs by its password.
 */
export function UnconfirmedAccount({ address, handle, onJoin, onReject }: Props) {
  const isSignedIn = useStore(account)?.handle === handle;
  const [step, setStep] = useState<SecondStep | null>(null);
  if (step !== null) {
    return <SecondFactorForm step={step} onExpired={() => setStep(null)} onDone={() => setStep(null)} />;
  }
  const join = async ({ password = "" }) => {
    const next = isSignedIn ? null : await signIn(address, password);
    return next === null ? onJoin() : setStep(next);
  };
  const reject = <Button label={text("join.not-mine")} onClick={onReject} />;
  return (
    <Form action={text("join.do")} onSubmit={join} secondaryAction={!isSignedIn && reject}>
      <p>{text.with("join.unconfirmed", { handle: <bdi>@{handle}</bdi> })}</p>
      <input type="text" name="username" autocomplete="username" value={address} hidden readOnly />
      {!isSignedIn && (
        <Field
          name="password"
          label={signInText("password")}
          type="password"
          autocomplete="current-password"
          required
        />
      )}
    </Form>
  );
}
