import { useState } from "preact/hooks";
import { NewPassword } from "../../account/new-password";
import { type SecondStep, signIn } from "../../api/account/sign-in";
import { api } from "../../api/client";
import { Form } from "../../parts/form/form";
import { Page } from "../../parts/page/page";
import { toast } from "../../parts/window/toast";
import { words } from "../../words/words";
import { type LinkProps, WaysOn } from "./closed";
import { goOn, SecondStepPage } from "./sign-in";

const text = words<typeof import("../../words/link.en.json")>("link");

/** Sets a new password, and signs in with it. */
export function PasswordLink({ link, token }: LinkProps) {
  const [after, setAfter] = useState<SecondStep | "not-signed-in" | null>(null);
  const send = async ({ password = "" }) => {
    await api.post("/api/v1/links/{token}", { path: { token }, body: { password } });
    toast(text("RESET_PASSWORD.done"));
    // The link is used up, so the form must not come back if this fails.
    const next = await signIn(link.address, password).catch(() => "not-signed-in" as const);
    return next === null ? goOn() : setAfter(next);
  };
  if (after === "not-signed-in") {
    return (
      <Page key="done" title={text("RESET_PASSWORD.done")} narrow isNext>
        <WaysOn />
      </Page>
    );
  }
  if (after !== null) {
    return <SecondStepPage step={after} />;
  }
  const lead = text.with("RESET_PASSWORD.lead", { address: <bdi>{link.address}</bdi> });
  return (
    <Page key="ask" title={text("RESET_PASSWORD")} lead={lead} narrow>
      <Form action={text("RESET_PASSWORD.do")} onSend={send}>
        {/* So that password managers know whose password it is. */}
        <input type="text" name="username" autocomplete="username" value={link.address} hidden readOnly />
        <NewPassword name="password" label={text("password")} />
      </Form>
    </Page>
  );
}
