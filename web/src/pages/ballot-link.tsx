import "../common";
import { useEffect, useState } from "preact/hooks";
import { openBallotLink } from "../api/account/ballot-link";
import { account, linkAccess } from "../api/account/session";
import { Problem } from "../api/problem";
import type { Schemas } from "../api/types";
import { Page } from "../parts/page/page";
import { toast } from "../parts/window/toast";
import { navigate, type PageProps } from "../shell/router";
import { words } from "../words/words";
import { LinkBallot } from "./link/ballot";
import { WaitingLink } from "./link/closed";
import { useLinkToken, useMailLanguage } from "./link/token";

const text = words<typeof import("../words/link.en.json")>("link");

/** Where "Vote now" leads to: one proposal with the ballot of the person whom the mail was sent to. */
export default function BallotLink({ params: { id = "" } }: PageProps) {
  const token = useLinkToken();
  if (token === "") {
    return (
      <Page title={text("unknown")} lead={text("unknown.lead")} narrow>
        <a class="button primary" href={`/p/${id}#vote`}>
          {text("ballot.proposal")}
        </a>
      </Page>
    );
  }
  return <OpenBallot key={token} proposalId={id} token={token} />;
}

function OpenBallot({ proposalId, token }: Schemas["BallotLinkRequest"]) {
  const [grant, setGrant] = useState<Schemas["BallotAccess"] | null>(null);
  const [problem, setProblem] = useState<Error | null>(null);
  const [turn, setTurn] = useState(0);
  useMailLanguage(grant?.voter.locale);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the turn asks again
  useEffect(() => {
    let isShown = true;
    const toProposal = () => navigate(`/p/${proposalId}#vote`, { replace: true });
    // Where the link is not enough, the page of the proposal asks to sign in, or has the result.
    const onEnd = (cause: unknown) => {
      if (isShown && cause instanceof Problem && cause.status < 500 && !cause.isPassing) {
        isShown = false;
        if (account.value === null) {
          toast(text(cause.more["state"] === "EXPIRED" ? "ballot.over" : "ballot.sign-in"), "danger");
        }
        void toProposal();
      }
    };
    setProblem(null);
    openBallotLink({ proposalId, token }, onEnd).then(
      (opened) => {
        if (isShown && opened.grant.voter.id === account.value?.id) {
          void toProposal();
        } else if (isShown) {
          linkAccess.set(opened.access);
          setGrant(opened.grant);
        }
      },
      (cause) => {
        onEnd(cause);
        setProblem(isShown ? cause : null);
      },
    );
    return () => {
      isShown = false;
      linkAccess.set(null);
    };
  }, [proposalId, token, turn]);
  return grant ? (
    <LinkBallot id={proposalId} grant={grant} />
  ) : (
    <WaitingLink problem={problem} again={() => setTurn(turn + 1)} />
  );
}
