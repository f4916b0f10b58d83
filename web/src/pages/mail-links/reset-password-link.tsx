import { useState } from "preact/hooks";
import { NewPasswordField } from "../../account/new-password-field";
import { type SecondStep, signIn } from "../../api/account/sign-in";
import { api } from "../../api/client";
import { Form } from "../../components/form/form";
import { toast } from "../../components/overlay/toast";
import { Page } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { type LinkProps, NextStepLinks } from "./link-states";
import { returnAfterSignIn, SecondStepPage } from "./sign-in-link";

const text = messages<typeof import("../../i18n/link.en.json")>("link");

/** Handles a link to reset the password: sets the new one and signs in with it. */
export function ResetPasswordLink({ link, token }: LinkProps) {
  const [signInOutcome, setAfter] = useState<SecondStep | "not-signed-in" | null>(null);
  const send = async ({ password = "" }) => {
    await api.post("/api/v1/links/{token}", { path: { token }, body: { password } });
    toast(text("RESET_PASSWORD.done"));
    // The link is used up, so the form must not come back if this fails.
    const next = await signIn(link.address, password).catch(() => "not-signed-in" as const);
    return next === null ? returnAfterSignIn() : setAfter(next);
  };
  if (signInOutcome === "not-signed-in") {
    return (
      <Page key="done" title={text("RESET_PASSWORD.done")} narrow isNextStep>
        <NextStepLinks />
      </Page>
    );
  }
  if (signInOutcome !== null) {
    return <SecondStepPage step={signInOutcome} />;
  }
  const lead = text.with("RESET_PASSWORD.lead", { address: <bdi>{link.address}</bdi> });
  return (
    <Page key="ask" title={text("RESET_PASSWORD")} lead={lead} narrow>
      <Form action={text("RESET_PASSWORD.do")} onSubmit={send}>
        {/* So that password managers know whose password it is. */}
        <input type="text" name="username" autocomplete="username" value={link.address} hidden readOnly />
        <NewPasswordField name="password" label={text("password")} />
      </Form>
    </Page>
  );
}
