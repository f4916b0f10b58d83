// Wraps a page that needs an account. Guests see a prompt to sign in, and the page once they have.
import type { ComponentChildren } from "preact";
import { type Account, account } from "../api/account/session";
import { ButtonLink } from "../components/form/button";
import { EmptyState } from "../components/list/empty-state";
import { Page } from "../components/page/page";
import { SignInLink } from "../components/page/sign-in-link";
import { messages } from "../i18n/messages";
import { registerHref } from "../shell/router";
import { useStore } from "../store";

const text = messages<typeof import("../i18n/account.en.json")>("account");

interface Props {
  title: string;
  /** Why guests must sign in first. */
  why?: string;
  children: (user: Account) => ComponentChildren;
}

export function RequireSignIn({ title, why, children }: Props) {
  const user = useStore(account);
  if (user !== null) {
    return <>{children(user)}</>;
  }
  return (
    <Page title={title} narrow>
      <EmptyState icon="lock" title={text("guest")}>
        {why && <p class="quiet">{why}</p>}
        <p class="row">
          <SignInLink />
          <ButtonLink label={text("register")} href={registerHref()} />
        </p>
      </EmptyState>
    </Page>
  );
}
