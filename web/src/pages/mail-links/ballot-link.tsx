import { useEffect, useState } from "preact/hooks";
import { openBallotLink } from "../../api/account/ballot-link";
import { account, linkAccess } from "../../api/account/session";
import { Problem } from "../../api/problem";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { Page } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { navigate, type PageProps } from "../../shell/router";
import { LinkBallot } from "./link-ballot";
import { LoadingLink } from "./link-states";
import { useLinkToken, useMailLanguage } from "./use-link-token";

const text = messages<typeof import("../../i18n/link.en.json")>("link");

/** The page behind a mail's personal link: one proposal, with the recipient's ballot or the result. */
export default function BallotLinkPage({ params: { id = "" } }: PageProps) {
  const token = useLinkToken();
  if (token === "") {
    return (
      <Page title={text("unknown")} lead={text("unknown.lead")} narrow>
        <ButtonLink kind="primary" label={text("ballot.proposal")} href={`/p/${id}#vote`} />
      </Page>
    );
  }
  return <BallotAccess key={token} proposalId={id} token={token} />;
}

function BallotAccess({ proposalId, token }: Schemas["BallotLinkRequest"]) {
  const [grant, setGrant] = useState<Schemas["BallotAccess"] | null>(null);
  const [problem, setProblem] = useState<Error | null>(null);
  const [attempt, setAttempt] = useState(0);
  // Set once the link has expired for voting. It is then opened again, for access to the result only.
  const [orResult, setOrResult] = useState(false);
  useMailLanguage(grant?.voter.locale);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new attempt reloads
  useEffect(() => {
    let isMounted = true;
    const toProposal = () => navigate(`/p/${proposalId}#${orResult ? "result" : "vote"}`, { replace: true });
    // If the link no longer works, go to the proposal, which asks to sign in or shows the result.
    const onInvalid = (cause: unknown) => {
      if (isMounted && cause instanceof Problem && cause.status < 500 && !cause.isTransient) {
        isMounted = false;
        const isOver = cause.extensions["state"] === "EXPIRED";
        if (isOver && !orResult) {
          setGrant(null);
          setOrResult(true);
        } else {
          void toProposal();
        }
      }
    };
    setProblem(null);
    openBallotLink({ proposalId, token, ...(orResult && { orResult }) }, onInvalid).then(
      (opened) => {
        const { voter, space, resultOnly } = opened.grant;
        const needsNoLink = voter.id === account.value?.id || (resultOnly && space.visibility !== "PRIVATE");
        if (isMounted && needsNoLink) {
          void toProposal();
        } else if (isMounted) {
          linkAccess.set(opened.access);
          setGrant(opened.grant);
        }
      },
      (cause) => {
        onInvalid(cause);
        setProblem(isMounted ? cause : null);
      },
    );
    return () => {
      isMounted = false;
      linkAccess.set(null);
    };
  }, [proposalId, token, attempt, orResult]);
  return grant ? (
    <LinkBallot id={proposalId} grant={grant} />
  ) : (
    <LoadingLink problem={problem} reload={() => setAttempt(attempt + 1)} />
  );
}
