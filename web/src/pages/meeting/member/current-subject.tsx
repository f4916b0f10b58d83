import { useEffect, useRef, useState } from "preact/hooks";
import { introOf } from "../../../ballots/candidates";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Disclosure } from "../../../components/page/disclosure";
import { messages } from "../../../i18n/messages";
import type { BallotProposal } from "../../proposal/vote/ballot-spec";
import { OutcomeBadge } from "../core/subject/item-badges";
import { ItemText } from "../core/subject/item-text";
import { SubjectHeading, SubjectText } from "../core/subject/subject-view";
import { isVoidVote, proposalOf, subjectOf } from "../core/subject/subjects";
import type { Floor, FloorVote } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { VoteProgress } from "../core/vote/vote-progress";
import { VoteResult } from "../core/vote/vote-result";
import { Amendments } from "./amendments";
import { ItemContent } from "./item-content";
import { currentVoteTerms, type MeetingMember, noBallotReason } from "./meeting-member";
import { exclusionSentences, Sentences } from "./representation";
import { CancelReason, randomDelay } from "./vote-outcomes";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

const HallBallot = lazy(() => import("../ballot/hall-ballot"), ["ballot", "vote"], null, "at-once");

/** A text with more characters is folded during its vote, to keep the ballot in view. */
const LONG_TEXT_CHARS = 240;

interface Props {
  live: LiveMeeting;
  floor: Floor;
  member: MeetingMember | null;
}

/** Shows members the item or amendment that the chair has called, with its ballot and its result. */
export function CurrentSubject({ live, floor, member }: Props) {
  const { vote } = floor;
  const subject = subjectOf(live.meeting, floor.subjectId);
  const proposal = vote && proposalOf(live.meeting, vote);
  const openId = vote?.phase === "ACTIVE" ? vote.proposalId : null;
  const terms = currentVoteTerms(live.meeting, floor);
  const obstacle = member && openId && noBallotReason(member, terms);
  const ballot = member && openId && !obstacle ? proposal : null;
  const section = useRef<HTMLElement>(null);
  const ballotId = ballot?.id;
  useEffect(() => {
    if (ballotId) {
      section.current?.scrollIntoView({ block: "nearest" });
      section.current?.focus({ preventScroll: true });
    }
  }, [ballotId]);
  return (
    <section ref={section} class="vote stack current-subject" tabIndex={-1} hidden={subject === null}>
      {subject && <SubjectHeading subject={subject} vote={vote} />}
      {vote && !proposal ? (
        <Skeleton rows={1} />
      ) : proposal && !subject?.amendment ? (
        <FoldedText key={proposal.id} body={introOf(proposal)} />
      ) : subject?.amendment ? (
        <SubjectText subject={subject} />
      ) : (
        subject && <ItemContent item={subject.item} floor={floor} />
      )}
      {vote && <VoteProgress vote={vote} />}
      {vote && <CancelReason meeting={live.meeting} vote={vote} />}
      {member && <Sentences of={exclusionSentences(member, terms)} />}
      {obstacle === "no-vote" && <p>{text(obstacle)}</p>}
      {member && <HallBallot proposal={ballot} member={member} terms={terms} totals={floor.attendance} />}
      {vote?.phase === "TALLYING" && proposal?.rules?.secret && member && (
        <a href={`/p/${vote.proposalId}#open-result`}>{text("trustees")}</a>
      )}
      {vote?.noBallots && <p>{text("no-ballots")}</p>}
      {vote?.phase === "CLOSED" && !vote.noBallots && proposal && (
        <DelayedResult key={`result ${proposal.id}`} vote={vote} proposal={proposal} />
      )}
      {subject && !subject.amendment && (!vote || isVoidVote(vote)) && (
        <Amendments key={subject.id} live={live} item={subject.item} member={member} />
      )}
    </section>
  );
}

function FoldedText({ body }: { body: string }) {
  const whole = <ItemText of={{ body }} />;
  return body.length > LONG_TEXT_CHARS ? <Disclosure title={text("read")}>{() => whole}</Disclosure> : whole;
}

/** Shows the outcome from the stream at once. Loads the numbers after a random delay, to spread the load. */
function DelayedResult({ vote, proposal }: { vote: FloorVote; proposal: BallotProposal }) {
  const [isDue, setDue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setDue(true), randomDelay(vote.of));
    return () => clearTimeout(timer);
  }, [vote.of]);
  return (
    <div class="card">
      {isDue ? <VoteResult id={proposal.id} known={proposal} /> : <OutcomeBadge vote={vote} system={proposal.system} />}
    </div>
  );
}
