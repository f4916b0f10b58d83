import { useEffect } from "preact/hooks";
import { NewcomerOffer } from "../../account/newcomer";
import { account } from "../../api/account/session";
import type { Schemas } from "../../api/types";
import { useGet } from "../../api/use";
import { Skeleton } from "../../parts/loading/skeleton";
import { Page } from "../../parts/page/page";
import { SignInLink } from "../../parts/page/sign-in-link";
import { toast } from "../../parts/window/toast";
import MailSignIn from "../../shell/mail-sign-in";
import { navigate } from "../../shell/router";
import { useStore } from "../../store";
import { words } from "../../words/words";

const text = words<typeof import("../../words/link.en.json")>("link");

/** After accepting: leads to what awaits the vote of the new member, or to the space. */
export function Joined({ link, handle }: { link: Schemas["Link"]; handle: string }) {
  const isSignedIn = useStore(account)?.handle === handle;
  return (
    <Page title={text("joined", { space: link.words["space"] ?? "" })} narrow isNext>
      {isSignedIn ? <Next link={link} /> : <SignIn address={link.address} />}
    </Page>
  );
}

/** An invitation does not open an account that exists. */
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

function Next({ link }: { link: Schemas["Link"] }) {
  const { space = "", spaceId, slug } = link.words;
  const { data, problem } = useGet("/api/v1/users/me/pending-votes", { query: { limit: 100 } });
  const waiting = data?.items.find((vote) => vote.spaceId === spaceId)?.proposalId;
  useEffect(() => {
    if (waiting !== undefined) {
      toast(text("joined", { space }));
      void navigate(`/p/${waiting}#vote`, { replace: true });
    }
  }, [waiting, space]);
  if (waiting !== undefined || (data === null && problem === null)) {
    return <Skeleton rows={1} lines={3} />;
  }
  return (
    <div class="stack">
      <p>{text("joined.next")}</p>
      <p class="row">
        <a class="button primary" href={`/s/${slug}`}>
          {text("joined.space", { space })}
        </a>
      </p>
      <NewcomerOffer />
    </div>
  );
}
