import { useEffect } from "preact/hooks";
import { NewcomerPrompt } from "../../account/newcomer-prompt";
import { account } from "../../api/account/session";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { Skeleton } from "../../components/loading/skeleton";
import { toast } from "../../components/overlay/toast";
import { Page } from "../../components/page/page";
import { SignInLink } from "../../components/page/sign-in-link";
import { messages } from "../../i18n/messages";
import { navigate } from "../../shell/router";
import MailSignIn from "../../shell/sign-in/mail-sign-in";
import { useStore } from "../../store";
import { mailedProposalPath } from "./use-link-token";

const text = messages<typeof import("../../i18n/link.en.json")>("link");

/** Shown after an invitation is accepted: leads to a vote that waits for the new member, or to the space. */
export function JoinedPage({ link, handle }: { link: Schemas["Link"]; handle: string }) {
  const user = useStore(account);
  const isSignedIn = user?.handle === handle;
  useEffect(() => {
    const proposal = mailedProposalPath();
    // The proposal's page offers sign-in, and a mailed sign-in link returns to that page.
    if (proposal && user === null) {
      toast(text("joined", { space: link.words["space"] ?? "" }));
      void navigate(proposal, { replace: true });
    }
  }, [user, link]);
  return (
    <Page title={text("joined", { space: link.words["space"] ?? "" })} narrow isNextStep>
      {isSignedIn ? <NextStep link={link} /> : <SignIn address={link.address} />}
    </Page>
  );
}

/** An invitation does not sign in to an existing account, so its owner must do that. */
function SignIn({ address }: { address: string }) {
  const hasMail = useGet("/api/v1/auth/login/mail").data?.offered ?? true;
  return (
    <div class="stack">
      <p>{text("joined.sign-in")}</p>
      {hasMail && <MailSignIn address={address} />}
      <p class="for-guests">{hasMail ? <a href="#sign-in">{text("joined.password")}</a> : <SignInLink />}</p>
    </div>
  );
}

function NextStep({ link }: { link: Schemas["Link"] }) {
  const { space = "", spaceId, slug } = link.words;
  const { data, problem } = useGet("/api/v1/users/me/pending-votes", { query: { limit: 100 } });
  const pending = data?.items.find((vote) => vote.spaceId === spaceId);
  const nextPath = mailedProposalPath() ?? (pending && `/p/${pending.proposalId}#vote`);
  useEffect(() => {
    if (nextPath !== undefined) {
      toast(text("joined", { space }));
      void navigate(nextPath, { replace: true });
    }
  }, [nextPath, space]);
  if (nextPath !== undefined || (data === null && problem === null)) {
    return <Skeleton rows={1} lines={3} />;
  }
  return (
    <div class="stack">
      <p>{text("joined.next")}</p>
      <p class="row">
        <ButtonLink kind="primary" label={text("joined.space", { space })} href={`/s/${slug}`} />
      </p>
      <NewcomerPrompt />
    </div>
  );
}
