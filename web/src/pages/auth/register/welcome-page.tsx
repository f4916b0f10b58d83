// Shown after sign-up: asks to confirm the address, joins the invited space, and links to the next page.
import { useEffect, useState } from "preact/hooks";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ButtonLink } from "../../../components/form/button";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { useOnPageReturn } from "../../../components/loading/use-on-page-return";
import { Notice } from "../../../components/page/notice";
import { Page } from "../../../components/page/page";
import type { DisplayError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { joinByToken } from "./invitation-page";
import type { RegistrationResult } from "./register-form";

const text = messages<typeof import("../../../i18n/register.en.json")>("register");

interface Props {
  registered: RegistrationResult;
  /** Null without an invitation. */
  offer: Schemas["OwnInvitation"] | null;
  token: string;
  /** The page to return to; null if there is none. */
  next: string | null;
}

export function WelcomePage({ registered, offer, token, next }: Props) {
  const [problem, setProblem] = useState<DisplayError | null>(null);
  const [hasJoined, setJoined] = useState(false);
  useEffect(() => {
    if (offer !== null) {
      joinByToken(token).then(() => setJoined(true), setProblem);
    }
  }, [offer, token]);
  const space = offer?.space;
  return (
    <Page title={text("welcome")} lead={space && hasJoined && text("joined", { space: space.name })} narrow isNextStep>
      <div class="stack">
        {problem && <ErrorNotice problem={problem} />}
        <EmailConfirmationNotice {...registered} />
        <p class="row">
          {space && hasJoined ? (
            <ButtonLink kind="primary" label={text("to-space", { space: space.name })} href={`/s/${space.slug}`} />
          ) : (
            <ButtonLink
              kind="primary"
              label={text(next === null || next.startsWith("/spaces/new?for=") ? "found-space" : "go-on")}
              href={next ?? "/spaces/new"}
            />
          )}
          {!space && next === null && <ButtonLink label={text("find-space")} href="/spaces" />}
        </p>
      </div>
    </Page>
  );
}

/** Asks to confirm the e-mail address. The link opens in another tab, so this reloads when the user returns. */
function EmailConfirmationNotice({ address, isEmailContested }: RegistrationResult) {
  const { data, reload } = useGet("/api/v1/users/me");
  useOnPageReturn(reload);
  const isConfirmed = data !== null && data.emailVerifiedAt !== null;
  return (
    <div role="status">
      {isConfirmed ? (
        <Notice icon="check" tone="good">
          {text("confirmed")}
        </Notice>
      ) : (
        <Notice icon="mail">
          <p>{text.with("confirm", { address: <bdi>{address}</bdi> })}</p>
          {isEmailContested && <p class="quiet small">{text("confirm.handle")}</p>}
        </Notice>
      )}
    </div>
  );
}
