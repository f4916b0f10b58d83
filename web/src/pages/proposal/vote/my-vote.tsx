// The user's part of an open vote: the ballot form, the stored ballot, or why they cannot vote.

import { useEffect, useRef, useState } from "preact/hooks";
import type { Problem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { SignInLink } from "../../../components/page/sign-in-link";
import { Icon } from "../../../components/picture/icon";
import { messages } from "../../../i18n/messages";
import type { VoteProps } from "../kind/vote-kind";
import { BallotSteps } from "./cast/ballot-steps";
import type { CastBallot } from "./cast/send-ballot";
import { SealedOptions } from "./option-list";
import { useVoter } from "./voter-context";
import { VoterWeight } from "./voter-weight";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");
const NoVoteReason = lazy(() => import("./no-vote-reason"), ["eligibility"], null);

interface Props extends VoteProps {
  onReady(): void;
  onCast(revision: number): void;
}

export function MyVote(props: Props) {
  const { id } = useVoter();
  const { Ballot } = props.kind;
  return (
    <section>
      <h2 class="hidden">{text("title")}</h2>
      <div class="card my-vote">
        {Ballot ? (
          <Ballot key={id} {...props} Steps={BallotSteps} options={<SealedOptions proposal={props.proposal} />} />
        ) : id === null ? (
          <GuestHint {...props} />
        ) : (
          <VoterBallot key={id} {...props} />
        )}
      </div>
    </section>
  );
}

function GuestHint({ proposal, onReady }: Props) {
  useReady(true, onReady);
  return (
    <div class="stack">
      <p class="row">
        <SignInLink label={text("sign-in")} />
      </p>
      <SealedOptions proposal={proposal} />
    </div>
  );
}

function VoterBallot({ proposal, kind, onReady, onCast }: Props) {
  const { id } = proposal;
  const { hasOnlyLink } = useVoter();
  const status = useGet("/api/v1/proposals/{id}/ballot/status", { path: { id } });
  const { voter = null, ballot: stored = null } = status.data ?? {};
  const [cast, setCast] = useState<CastBallot | null>(null);
  const ballot = cast ?? stored;

  const isWaiting = (status.data ?? status.problem) === null;
  useReady(!isWaiting, onReady);

  if (isWaiting) {
    return <Skeleton rows={2} lines={2} />;
  }
  if (status.data === null && status.problem && (status.problem as Problem).code !== "not-found") {
    return <ErrorNotice problem={status.problem} reload={status.reload} />;
  }
  if (voter === null || (voter.weight === "0" && ballot === null)) {
    return (
      <>
        <div class="row">
          <Icon name="people" />
          {hasOnlyLink && voter === null ? (
            <span>{text("not-eligible")}</span>
          ) : (
            <NoVoteReason proposal={proposal} kind={kind} hasEntry={voter !== null} />
          )}
        </div>
        <SealedOptions proposal={proposal} />
      </>
    );
  }
  return (
    <BallotSteps
      proposal={proposal}
      ballot={ballot}
      weight={<VoterWeight voter={voter} hasVoted={ballot !== null} scale={proposal} />}
      onStored={(next) => {
        setCast(next);
        onCast(next.receipt.revision);
      }}
    />
  );
}

function useReady(isReady: boolean, onReady: () => void): void {
  const notify = useRef(onReady);
  notify.current = onReady;
  useEffect(() => {
    if (isReady) {
      notify.current();
    }
  }, [isReady]);
}
