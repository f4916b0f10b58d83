import { useEffect, useRef, useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { Problem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import { ButtonLink } from "../../../components/form/button";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Page } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { navigate, type PageProps } from "../../../shell/router";
import { useStore } from "../../../store";
import { InvitationPage } from "./invitation-page";
import { safeNextPage } from "./next-page";
import { RegisterForm, type RegistrationResult } from "./register-form";
import { WelcomePage } from "./welcome-page";

const text = messages<typeof import("../../../i18n/register.en.json")>("register");

const WalletOffer = lazy(() => import("./wallet-offer"), ["sign-in"], null, "at-once");

/**
 * The sign-up page. `?invitation=` is the token of an open link, whose space the user then joins. `?next=` is the page
 * to return to.
 */
export default function RegisterPage({ query }: PageProps) {
  const token = query.get("invitation") ?? "";
  const next = safeNextPage(query);
  const signedIn = useStore(account);
  const invitation = useGet(token === "" ? null : "/api/v1/invitation-links/{token}", { path: { token } });
  // Signing in reloads the invitation; keep the last response meanwhile.
  const offer = useRef(invitation.data);
  offer.current = invitation.data ?? offer.current;
  const [registered, setRegistered] = useState<RegistrationResult | null>(null);
  const [isCreating, setCreating] = useState(false);
  // Keep the form until registration and sign-in have both finished.
  const user = isCreating ? null : signedIn;
  const create = async (work: () => Promise<RegistrationResult>) => {
    setCreating(true);
    try {
      setRegistered(await work());
    } finally {
      setCreating(false);
    }
  };

  // A user who signs in here goes on to the page they came for.
  const shouldRedirect = token === "" && next !== null && user !== null && registered === null;
  useEffect(() => {
    if (shouldRedirect) {
      void navigate(next, { replace: true });
    }
  }, [shouldRedirect, next]);

  if (registered !== null) {
    return <WelcomePage registered={registered} offer={offer.current} token={token} next={next} />;
  }
  if (token !== "" && offer.current === null) {
    return (
      <Page title={text("invited")} narrow>
        {invitation.problem ? (
          <ClosedInvitation problem={invitation.problem} reload={invitation.reload} />
        ) : (
          <Skeleton rows={1} lines={3} />
        )}
      </Page>
    );
  }
  if (offer.current !== null) {
    return <InvitationPage offer={offer.current} token={token} user={user} create={create} />;
  }
  return user === null ? (
    <Page title={text("title")} narrow>
      <div class="stack">
        <RegisterForm create={create} />
        <WalletOffer />
      </div>
    </Page>
  ) : (
    <Page title={text("signed-in", { name: user.displayName })} lead={text("signed-in.hint")} narrow>
      <ButtonLink kind="primary" label={text("home")} href="/" />
    </Page>
  );
}

/** Offers sign-up without the invitation if it no longer exists. Other errors get a retry button. */
function ClosedInvitation({ problem, reload }: { problem: Error; reload(): void }) {
  if (!(problem instanceof Problem) || problem.code !== "not-found") {
    return <ErrorNotice problem={problem} reload={reload} />;
  }
  return (
    <div class="stack">
      <p>{text("invited.closed")}</p>
      <p class="row">
        <ButtonLink kind="primary" label={text("title")} href="/register" />
        <ButtonLink label={text("find-space")} href="/spaces" />
      </p>
    </div>
  );
}
