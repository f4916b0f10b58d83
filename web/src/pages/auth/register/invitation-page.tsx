// The page of an open invitation link: describes the space, and lets the user join or register.
import type { Account } from "../../../api/account/session";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { toast } from "../../../components/overlay/toast";
import { Page, Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { navigate } from "../../../shell/router";
import { RegisterForm, type RunRegistration } from "./register-form";

const text = messages<typeof import("../../../i18n/register.en.json")>("register");

interface Props {
  offer: Schemas["OwnInvitation"];
  token: string;
  /** Null for guests. */
  user: Account | null;
  create: RunRegistration;
}

/** Shows the invitation with a join button, or with the sign-up form for guests. */
export function InvitationPage({ offer: { space, message, invitedBy }, token, user, create }: Props) {
  const inviter = invitedBy ?? "";
  return (
    <Page
      title={text("invited.to", { space: space.name })}
      lead={inviter === "" ? text("invited.lead") : text("invited.by", { inviter })}
      narrow
    >
      <div class="stack">
        {message && (
          <blockquote class="letter" dir="auto">
            {message}
          </blockquote>
        )}
        {space.about && (
          <p class="quiet" dir="auto">
            {space.about}
          </p>
        )}
        {user && <JoinButton space={space} token={token} name={user.displayName} />}
      </div>
      {!user && (
        <Section title={text("title")}>
          <RegisterForm create={create} />
        </Section>
      )}
    </Page>
  );
}

function JoinButton({ space, token, name }: { space: Schemas["OfferedSpace"]; token: string; name: string }) {
  const join = async () => {
    await joinByToken(token);
    toast(text("joined", { space: space.name }));
    await navigate(`/s/${space.slug}`);
  };
  return (
    <p class="row">
      <ActionButton kind="primary" onPress={join}>
        {text("join-as", { name })}
      </ActionButton>
    </p>
  );
}

export async function joinByToken(token: string): Promise<void> {
  await api.post("/api/v1/invitation-links/{token}", { path: { token } });
}
