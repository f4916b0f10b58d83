// Shown after a vote has closed: the certified result, the user's own ballot, and the public ballots.
import "../../chunks/ballot";
import { useEffect, useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { hasVoted } from "../../../api/my-ballots";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Await } from "../../../components/loading/await";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Disclosure } from "../../../components/page/disclosure";
import { Section } from "../../../components/page/page";
import { Icon } from "../../../components/picture/icon";
import { messages } from "../../../i18n/messages";
import { ResultView } from "../../../results/result-view";
import { useStore } from "../../../store";
import type { CountedQuorum } from "../facts/fact-texts";
import type { VoteProps } from "../kind/vote-kind";
import { signedBallots } from "./cast/send-ballot";
import { CandidateProfiles, SealedOptions } from "./option-list";
import { StoredBallot } from "./stored-ballot";
import { PublicBallotsDisclosure } from "./voters/public-ballots-disclosure";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");
/** How often to ask for the result. Counting takes a few seconds. */
const POLL_INTERVAL_MS = 4000;

const SecretDecryptionStatus = lazy(() => import("./secret/secret-decryption-status"), ["secret"], <Skeleton />);
const VoterList = lazy(() => import("./voters/voter-list"), [], <Skeleton />);
const DelegatedVotes = lazy(() => import("./voters/delegated-votes"), [], null, "at-once");

interface Props extends VoteProps {
  onQuorum?: ((quorum: CountedQuorum) => void) | undefined;
}

export default function VoteOutcome({ proposal, kind, onQuorum }: Props) {
  const { id, rules } = proposal;
  const me = useStore(account);
  const isCounting = useIsCounting(proposal);
  const result = useGet(isCounting === false ? "/api/v1/proposals/{id}/result" : null, { path: { id } });
  // A cached list usually says whether the user has voted. The ballot then loads only when it is unfolded.
  const [voted] = useState(() => hasVoted(id, true));
  const needsStatus = me !== null && voted === undefined;
  const status = useGet(needsStatus ? "/api/v1/proposals/{id}/ballot/status" : null, { path: { id } });
  const mine = status.data?.ballot ?? signedBallots(id)[0];
  const { data, reload } = result;
  const quorum = data?.result.quorum;
  useEffect(() => quorum && onQuorum?.({ ...quorum, reached: quorum.holds }), [quorum, onQuorum]);
  const isWaiting =
    (!isCounting && (data ?? result.problem) === null) || (needsStatus && (status.data ?? status.problem) === null);
  return isWaiting ? (
    <div class="vote waiting">
      <Skeleton rows={3} lines={3} />
    </div>
  ) : (
    <div class="vote">
      <Section title={text("result")} more={<a href={`/p/${id}/check`}>{text("check")}</a>}>
        <div class="card">
          {data ? (
            <ResultView {...data} rules={rules ?? {}} scale={proposal} hall={kind.hall} />
          ) : isCounting && rules?.secret ? (
            <div class="stack">
              <SecretDecryptionStatus proposal={proposal} />
              <SealedOptions proposal={proposal} />
            </div>
          ) : isCounting ? (
            <p class="row" role="status">
              <Icon name="clock" />
              {text(rules?.paper ? "counting.paper" : "counting")}
            </p>
          ) : (
            result.problem && <ErrorNotice problem={result.problem} reload={reload} />
          )}
        </div>
        {data && (
          <div class="row after-result">
            <ActionButton
              kind="small"
              onPress={async () => (await import("../../minutes/save-minutes")).saveMinutes(proposal.spaceId, [id])}
            >
              <Icon name="download" />
              {text("minutes")}
            </ActionButton>
          </div>
        )}
      </Section>
      <div class="folds">
        {(mine || (me && voted)) && (
          <Disclosure title={text(rules?.secret ? "secret.mine" : "mine")}>
            {() => (mine ? <StoredBallot proposal={proposal} ballot={mine} /> : <LoadedBallot proposal={proposal} />)}
          </Disclosure>
        )}
        {data && <CandidateProfiles proposal={proposal} />}
        {(data ? data.result.cast.ballots !== "0" : rules?.secret) && (
          <PublicBallotsDisclosure proposal={proposal} kind={kind}>
            {data && rules?.delegation?.depth !== "0" && <DelegatedVotes proposal={proposal} kind={kind} />}
          </PublicBallotsDisclosure>
        )}
        {data && data.result.eligible.voters !== "0" && (
          <Disclosure title={text("voters")}>{() => <VoterList proposal={proposal} kind={kind} />}</Disclosure>
        )}
      </div>
    </div>
  );
}

function LoadedBallot({ proposal }: { proposal: Schemas["Proposal"] }) {
  const status = useGet("/api/v1/proposals/{id}/ballot/status", { path: { id: proposal.id } });
  return (
    <Await of={status} fallback={<Skeleton rows={2} lines={2} />}>
      {({ ballot }) => ballot && <StoredBallot proposal={proposal} ballot={ballot} />}
    </Await>
  );
}

/** Whether there is no result yet; null until that is known. voting-service knows it before the proposal does. */
function useIsCounting({ id, state }: Schemas["Proposal"]): boolean | null {
  const lacksResult = (now: string | undefined) => now === "ACTIVE" || now === "TALLYING" || now === "HELD";
  const { data, problem, reload } = useGet(lacksResult(state) ? "/api/v1/vote-summaries" : null, {
    query: { id: [id] },
  });
  const isCounting = data ? lacksResult(data.items[0]?.state) : lacksResult(state) && problem === null ? null : false;
  useEffect(() => {
    const timer = isCounting ? setInterval(reload, POLL_INTERVAL_MS) : undefined;
    return () => clearInterval(timer);
  }, [isCounting, reload]);
  return isCounting;
}
