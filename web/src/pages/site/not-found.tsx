import { account } from "../../api/account/session";
import { ButtonLink } from "../../components/form/button";
import { Page } from "../../components/page/page";
import { SignInLink } from "../../components/page/sign-in-link";
import { messages } from "../../i18n/messages";
import { useStore } from "../../store";

const text = messages<typeof import("../../i18n/not-found.en.json")>("not-found");

/** The 404 page. It offers guests to sign in, because the URL may belong to a private page. */
export default function NotFoundPage() {
  const isGuest = useStore(account) === null;
  return (
    <Page title={text("title")} lead={text("lead")} narrow>
      <p class="row">
        {isGuest && <SignInLink />}
        <ButtonLink label={text("home")} href="/" />
      </p>
    </Page>
  );
}
