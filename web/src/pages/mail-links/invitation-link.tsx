import { useState } from "preact/hooks";
import { NewPasswordField } from "../../account/new-password-field";
import { markAsNewcomer } from "../../account/newcomer-prompt";
import { account } from "../../api/account/session";
import { signInByLink } from "../../api/account/sign-in";
import { api } from "../../api/client";
import { Problem } from "../../api/problem";
import { ActionButton } from "../../components/form/action-button";
import { Button } from "../../components/form/button";
import { Field } from "../../components/form/field";
import { Form } from "../../components/form/form";
import { toast } from "../../components/overlay/toast";
import { Page } from "../../components/page/page";
import { language } from "../../i18n/language";
import { messages } from "../../i18n/messages";
import { navigate } from "../../shell/router";
import { useStore } from "../../store";
import { JoinedPage } from "./joined-page";
import type { LinkProps } from "./link-states";
import { UnconfirmedAccount } from "./unconfirmed-account";
import { mailedProposalPath } from "./use-link-token";

const text = messages<typeof import("../../i18n/link.en.json")>("link");

/** Handles the link of a personal invitation. An invitee without an account gets one by entering a name. */
export function InvitationLink({ link, token }: LinkProps) {
  const { space = "", invitedBy, message, handle, unconfirmedAccount } = link.words;
  const user = useStore(account);
  // The handle of the new member, once the invitation is accepted.
  const [member, setMember] = useState<string | null>(null);
  const [wantsNewAccount, setWantsNewAccount] = useState(false);
  const [isNotMine, setNotMine] = useState(false);
  if (member !== null) {
    return <JoinedPage link={link} handle={member} />;
  }
  const joinAsInvitee = () =>
    api
      .post("/api/v1/links/{token}", { path: { token }, body: {} })
      .then(() => setMember(handle ?? ""), openPersonalLink);
  const joinAsMe = () =>
    api
      .post("/api/v1/invitation-links/{token}", { path: { token } })
      .then(() => setMember(account.value?.handle ?? ""), openPersonalLink);
  const next = mailedProposalPath();
  const address = <bdi>{link.address}</bdi>;
  return (
    <Page
      title={text("join", { space })}
      lead={invitedBy && text.with("join.by", { inviter: <bdi>{invitedBy}</bdi> })}
      narrow
    >
      <div class="stack">
        {next && (
          <p>
            <strong>{text(next.startsWith("/m/") ? "join.first.meeting" : "join.first")}</strong>
          </p>
        )}
        {message && (
          <blockquote class="letter" dir="auto">
            {message}
          </blockquote>
        )}
        {link.signInFields === null ? (
          <>
            <p>{text.with("join.account", { address })}</p>
            <p class="row">
              <ActionButton kind="primary" onPress={joinAsInvitee}>
                {text("join.do")}
              </ActionButton>
            </p>
          </>
        ) : unconfirmedAccount && !isNotMine ? (
          <UnconfirmedAccount
            address={link.address}
            handle={unconfirmedAccount}
            onJoin={joinAsMe}
            onReject={() => setNotMine(true)}
          />
        ) : user !== null && !wantsNewAccount ? (
          <>
            <p>{text.with("join.other", { address })}</p>
            <p class="row">
              <ActionButton kind="primary" onPress={joinAsMe}>
                {text("join.as", { name: user.displayName })}
              </ActionButton>
              <Button label={text("join.new")} onClick={() => setWantsNewAccount(true)} />
            </p>
          </>
        ) : (
          <NewAccountForm
            link={link}
            token={token}
            onSubmit={() => setWantsNewAccount(true)}
            onFail={() => setWantsNewAccount(user !== null)}
            onJoined={setMember}
          />
        )}
      </div>
    </Page>
  );
}

/**
 * On `takeover-waits` (the membership cannot move to this account yet), opens the member's personal link from the
 * error. Rethrows other errors.
 */
function openPersonalLink(cause: unknown): Promise<void> {
  const links =
    cause instanceof Problem && cause.code === "takeover-waits" ? (cause.extensions["links"] as string[]) : [];
  const mailedId = mailedProposalPath()?.slice(3, 39);
  const link = links.find((one) => mailedId && one.includes(mailedId)) ?? links[0];
  if (link === undefined) {
    throw cause;
  }
  toast(text("join.later"));
  return navigate(link);
}

interface NewAccountProps extends LinkProps {
  onSubmit(): void;
  onFail(): void;
  onJoined(handle: string): void;
}

function NewAccountForm({ link, token, onSubmit, onFail, onJoined }: NewAccountProps) {
  const needsPassword = link.signInFields?.includes("password");
  const join = async ({ displayName = "", password = "" }) => {
    // Tell the page to keep showing this form while the new account signs in.
    onSubmit();
    await signInByLink({
      token,
      displayName: displayName.trim(),
      locale: language(),
      ...(link.words["unconfirmedAccount"] && { newAccount: true }),
      ...(needsPassword && { password }),
    }).catch((problem) => {
      onFail();
      throw problem;
    });
    markAsNewcomer();
    onJoined(account.value?.handle ?? "");
  };
  const signIn = (
    <a class="for-guests" href="#sign-in">
      {text("join.have-account")}
    </a>
  );
  return (
    <Form action={text("join.do")} onSubmit={join} draft={`tab/join/${link.subjectId}`} secondaryAction={signIn}>
      <Field
        name="displayName"
        label={text("name")}
        defaultValue={link.words["name"] ?? ""}
        autocomplete="name"
        maxLength={100}
        required
      />
      {needsPassword && <NewPasswordField name="password" label={text("password")} />}
      <p class="quiet small">
        {text.with("join.address", { address: <bdi>{link.address}</bdi> })}
        {link.words["unconfirmedAccount"] && (
          <> {text.with("join.takes-address", { handle: <bdi>{link.words["unconfirmedAccount"]}</bdi> })}</>
        )}
      </p>
    </Form>
  );
}
