import { useState } from "preact/hooks";
import { NewPassword } from "../../account/new-password";
import { beginOffer } from "../../account/newcomer";
import { account } from "../../api/account/session";
import { signInByLink } from "../../api/account/sign-in";
import { api } from "../../api/client";
import { Field } from "../../parts/form/field";
import { Form } from "../../parts/form/form";
import { Press } from "../../parts/form/press";
import { Page } from "../../parts/page/page";
import { useStore } from "../../store";
import { language } from "../../words/language";
import { words } from "../../words/words";
import type { LinkProps } from "./closed";
import { Joined } from "./joined";

const text = words<typeof import("../../words/link.en.json")>("link");

/** Accepts a personal invitation. People without an account get one, and give only their name for it. */
export function InvitationLink({ link, token }: LinkProps) {
  const { space = "", invitedBy, message, handle } = link.words;
  const who = useStore(account);
  // The handle of the new member, once the invitation is accepted.
  const [member, setMember] = useState<string | null>(null);
  const [isAnother, setAnother] = useState(false);
  if (member !== null) {
    return <Joined link={link} handle={member} />;
  }
  const joinAsHolder = async () => {
    await api.post("/api/v1/links/{token}", { path: { token }, body: {} });
    setMember(handle ?? "");
  };
  const joinAsMe = async () => {
    await api.post("/api/v1/invitation-links/{token}", { path: { token } });
    setMember(account.value?.handle ?? "");
  };
  const address = <bdi>{link.address}</bdi>;
  return (
    <Page
      title={text("join", { space })}
      lead={invitedBy ? text("join.by", { inviter: invitedBy }) : text("join.lead")}
      narrow
    >
      <div class="stack">
        {message && (
          <blockquote class="letter" dir="auto">
            {message}
          </blockquote>
        )}
        {link.signInFields === null ? (
          <>
            <p>{text.with("join.account", { address })}</p>
            <p class="row">
              <Press kind="primary" onPress={joinAsHolder}>
                {text("join.do")}
              </Press>
            </p>
          </>
        ) : who !== null && !isAnother ? (
          <>
            <p>{text.with("join.other", { address })}</p>
            <p class="row">
              <Press kind="primary" onPress={joinAsMe}>
                {text("join.as", { name: who.displayName })}
              </Press>
              <button type="button" class="button" onClick={() => setAnother(true)}>
                {text("join.new")}
              </button>
            </p>
          </>
        ) : (
          <Newcomer
            link={link}
            token={token}
            onSend={() => setAnother(true)}
            onFail={() => setAnother(who !== null)}
            onJoined={setMember}
          />
        )}
      </div>
    </Page>
  );
}

interface NewcomerProps extends LinkProps {
  onSend(): void;
  onFail(): void;
  onJoined(handle: string): void;
}

function Newcomer({ link, token, onSend, onFail, onJoined }: NewcomerProps) {
  const needsPassword = link.signInFields?.includes("password");
  const join = async ({ displayName = "", password = "" }) => {
    // The form stays while the new account is signed in.
    onSend();
    await signInByLink({
      token,
      displayName: displayName.trim(),
      locale: language(),
      ...(needsPassword && { password }),
    }).catch((problem) => {
      onFail();
      throw problem;
    });
    beginOffer();
    onJoined(account.value?.handle ?? "");
  };
  const signIn = (
    <a class="for-guests" href="#sign-in">
      {text("join.have-account")}
    </a>
  );
  return (
    <Form action={text("join.do")} onSend={join} draft={`tab/join/${link.subjectId}`} beside={signIn}>
      <Field
        name="displayName"
        label={text("name")}
        hint={text("name.hint")}
        defaultValue={link.words["name"] ?? ""}
        autocomplete="name"
        maxLength={100}
        required
      />
      {needsPassword && <NewPassword name="password" label={text("password")} />}
      <p class="quiet small">
        {text.with(needsPassword ? "join.address" : "join.no-password", { address: <bdi>{link.address}</bdi> })}
      </p>
    </Form>
  );
}
