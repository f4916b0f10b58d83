import { useEffect, useState } from "preact/hooks";
import { CurrentPasswordField } from "../../account/recent-sign-in";
import { type OidcCallback, oidcReturnPath, signInWithOidc, takeOidcCallback } from "../../api/account/oidc";
import { account } from "../../api/account/session";
import { api } from "../../api/client";
import { useGet } from "../../api/queries";
import { ButtonLink } from "../../components/form/button";
import { Form } from "../../components/form/form";
import { ErrorNotice } from "../../components/loading/error-notice";
import { Skeleton } from "../../components/loading/skeleton";
import { toast } from "../../components/overlay/toast";
import { Page } from "../../components/page/page";
import { SignInLink } from "../../components/page/sign-in-link";
import type { DisplayError } from "../../i18n/errors";
import { messages } from "../../i18n/messages";
import { navigate } from "../../shell/router";

const text = messages<typeof import("../../i18n/sign-in.en.json")>("sign-in");

/**
 * The page that the OpenID Connect provider redirects to. It signs a guest in, or links the identity to the account.
 */
export default function OidcCallbackPage() {
  const [callback] = useState(takeOidcCallback);
  const [isGuest] = useState(account.value === null);
  if (callback === null) {
    return isGuest ? (
      <Page title={text("provider.not")} lead={text("provider.canceled")} narrow>
        <NextStepLinks />
      </Page>
    ) : (
      <Page title={text("provider.add.canceled")} narrow>
        <BackLink />
      </Page>
    );
  }
  return isGuest ? <FinishSignIn callback={callback} /> : <LinkIdentity callback={callback} />;
}

function FinishSignIn({ callback }: { callback: OidcCallback }) {
  const [problem, setProblem] = useState<DisplayError | null>(null);
  useEffect(() => {
    signInWithOidc(callback).then(() => navigate(oidcReturnPath(), { replace: true }), setProblem);
  }, [callback]);
  return (
    <Page title={text(problem ? "provider.not" : "provider.now")} narrow>
      {problem ? (
        <div class="stack">
          <ErrorNotice problem={problem} />
          {problem.code === "email-taken" && <p>{text("provider.taken")}</p>}
          <NextStepLinks />
        </div>
      ) : (
        <Skeleton rows={1} lines={3} />
      )}
    </Page>
  );
}

function NextStepLinks() {
  return (
    <p class="row">
      <SignInLink />
      <BackLink />
    </p>
  );
}

function BackLink() {
  return <ButtonLink label={text("provider.back")} href={oidcReturnPath()} />;
}

function LinkIdentity({ callback }: { callback: OidcCallback }) {
  const name = useGet("/api/v1/auth/oidc").data?.name ?? "";
  const send = async ({ currentPassword = "" }) => {
    await api.post("/api/v1/users/me/identities", { body: { ...callback, currentPassword } });
    toast(text("provider.added"));
    await navigate("/me/settings/sign-in", { replace: true });
  };
  return (
    <Page title={text("provider.add", { name })} lead={text("provider.add.why")} narrow>
      <Form
        action={text("provider.add.do")}
        onSubmit={send}
        secondaryAction={<a href={oidcReturnPath()}>{text("provider.back")}</a>}
      >
        <CurrentPasswordField autofocus />
      </Form>
    </Page>
  );
}
