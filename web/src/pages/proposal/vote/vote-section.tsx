import "../../chunks/ballot";
import { useEffect, useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { useLiveTally } from "../../../api/live-tally";
import type { Schemas } from "../../../api/types";
import { hasStandardSideLabels } from "../../../ballots/sides";
import { Button } from "../../../components/form/button";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { useStore } from "../../../store";
import type { CountedQuorum } from "../facts/fact-texts";
import type { VoteProps } from "../kind/vote-kind";
import { isSealed } from "./ballot-spec";
import { LiveTally } from "./live-tally";
import { MyVote } from "./my-vote";
import { CandidateProfiles, OptionList } from "./option-list";
import { UpcomingVote } from "./upcoming-vote";
import { type LinkVoter, useVoter, VoterContext } from "./voter-context";
import { PublicBallotsDisclosure } from "./voters/public-ballots-disclosure";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

const VoteOutcome = lazy(
  () => import("./vote-outcome"),
  [],
  <div class="vote waiting">
    <Skeleton rows={3} lines={3} />
  </div>,
  "at-once",
);
const SecretTurnout = lazy(() => import("./secret/secret-turnout"), ["secret"], null);

interface PhaseProps extends VoteProps {
  /** Called with the quorum of each live tally, and of the result. */
  onQuorum?: ((quorum: CountedQuorum) => void) | undefined;
}

interface VoterProps extends PhaseProps {
  voter?: LinkVoter | undefined;
  /** Null until it is known. */
  space?: Schemas["Space"] | null;
}

/**
 * Picks what to show for a vote by its state: upcoming, open, canceled or closed. The voter is the holder of a link if
 * `voter` is set, else the signed-in user.
 */
export default function VoteSection({ proposal, kind, voter, space = null, onQuorum }: VoterProps) {
  const id = useStore(account)?.id ?? null;
  if (!hasStandardSideLabels(proposal)) {
    return <Notice tone="danger">{text("wrong-sides")}</Notice>;
  }
  return (
    <VoterContext.Provider value={voter ? { ...voter, hasOnlyLink: true } : { id, space, hasOnlyLink: false }}>
      <VotePhase proposal={proposal} kind={kind} onQuorum={onQuorum} />
    </VoterContext.Provider>
  );
}

/** The live tally has a new state before the proposal is reloaded, so its state is preferred. */
function VotePhase({ proposal, kind, onQuorum }: PhaseProps) {
  const { id, state } = proposal;
  const { hasOnlyLink } = useVoter();
  const live = useLiveTally(
    id,
    (state === "ACTIVE" || state === "CANCELED") && !isSealed(proposal),
    state === "ACTIVE" && !hasOnlyLink && kind.streamsOwnBallot,
  );
  const quorum = live.tally?.quorum;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new ballot alone must not render the whole page
  useEffect(() => quorum && onQuorum?.(quorum), [quorum?.right, quorum?.reached]);
  const currentState = state === "ACTIVE" ? (live.tally?.state ?? state) : state;
  switch (currentState) {
    case "DRAFT":
    case "SIGNING":
    case "PENDING":
      return <UpcomingVote proposal={proposal} kind={kind} />;
    case "ACTIVE":
      return <OpenVote proposal={proposal} kind={kind} live={live} />;
    case "CANCELED":
      return live.tally && live.tally.ballots > 0 ? (
        <div class="vote">
          <LiveTally proposal={proposal} live={live} />
          <PublicBallotsDisclosure proposal={proposal} kind={kind} />
          <CandidateProfiles proposal={proposal} />
        </div>
      ) : (
        <div class="stack">
          <p class="quiet">{text(proposal.rules?.secret ? "canceled.secret" : "canceled")}</p>
          <OptionList proposal={proposal} />
        </div>
      );
    case "HELD":
      return <Notice>{text("held")}</Notice>;
    default:
      return hasOnlyLink ? (
        <Notice
          icon="clock"
          remedy={<Button kind="small" label={text("to-result")} onClick={() => location.reload()} />}
        >
          {text("outcome.NOT_OPEN")}
        </Notice>
      ) : (
        <VoteOutcome proposal={proposal} kind={kind} onQuorum={onQuorum} />
      );
  }
}

/** The tally appears only after the ballot above it, to avoid layout shift. */
function OpenVote({ proposal, kind, live }: VoteProps & { live: ReturnType<typeof useLiveTally> }) {
  const [isReady, setReady] = useState(false);
  const [revision, setRevision] = useState(0);
  const isSecret = !!proposal.rules?.secret;
  const isKnown = isReady && (isSealed(proposal) || live.tally !== null || live.problem !== null);
  return (
    <div class={isKnown ? "vote" : "vote waiting"}>
      <MyVote proposal={proposal} kind={kind} onReady={() => setReady(true)} onCast={setRevision} />
      {isKnown &&
        (isSecret ? (
          <SecretTurnout key={`turnout ${revision}`} id={proposal.id}>
            <PublicBallotsDisclosure proposal={proposal} kind={kind} />
          </SecretTurnout>
        ) : (
          <LiveTally proposal={proposal} live={live} />
        ))}
      {/* The key closes a list that does not have the voter's new ballot. */}
      {isKnown && !isSecret && !!live.tally?.ballots && (
        <PublicBallotsDisclosure key={revision} proposal={proposal} kind={kind} />
      )}
    </div>
  );
}
