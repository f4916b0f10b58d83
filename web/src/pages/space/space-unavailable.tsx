// Shown instead of a space that is private, does not exist, or failed to load.

import { account } from "../../api/account/session";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { ErrorNotice } from "../../components/loading/error-notice";
import { Page } from "../../components/page/page";
import { SignInPrompt } from "../../components/page/sign-in-prompt";
import type { DisplayError } from "../../i18n/errors";
import { messages } from "../../i18n/messages";
import { useStore } from "../../store";
import { InvitationNotice } from "./join/invitation-notice";

const text = messages<typeof import("../../i18n/space.en.json")>("space");

interface Props {
  problem: DisplayError;
  invitation: Schemas["OwnInvitation"] | null;
  reload(): void;
}

export function SpaceUnavailable({ problem, invitation, reload }: Props) {
  const isGuest = useStore(account) === null;
  if (problem.code !== "not-found") {
    return (
      <Page title={text("unreadable")}>
        <ErrorNotice problem={problem} reload={reload} />
      </Page>
    );
  }
  if (isGuest) {
    return (
      <Page title={text("members-only")} narrow>
        <SignInPrompt />
      </Page>
    );
  }
  if (invitation) {
    return (
      <Page title={invitation.space.name} lead={invitation.space.about} narrow>
        <InvitationNotice of={invitation} onAnswer={reload} />
      </Page>
    );
  }
  return (
    <Page title={text("missing")} lead={text("missing.member")} narrow>
      <p class="row">
        <ButtonLink label={text("all-spaces")} href="/spaces" />
      </p>
    </Page>
  );
}
