import { ButtonLink } from "../../../components/form/button";
import { lazy } from "../../../components/loading/lazy";
import { Disclosure } from "../../../components/page/disclosure";
import { Notice } from "../../../components/page/notice";
import { fillsSeats } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { AmendmentButton } from "../core/subject/amendment-button";
import { SubjectTextOrResult } from "../core/subject/subject-text-or-result";
import { SubjectHeading } from "../core/subject/subject-view";
import type { Subject } from "../core/subject/subjects";
import type { Floor } from "../core/types";
import { CancelVoteButton } from "../core/vote/cancel-vote-button";
import { NonVotingAttendeesNote } from "../core/vote/non-voting-attendees-note";
import { VoteProgress } from "../core/vote/vote-progress";
import { MembersField } from "../register/person-picker";
import type { OfficerProps } from "../register/with-register";
import { AmendmentList } from "./amendment-list";
import { AwaitedTrustees } from "./awaited-trustees";
import { Exclusions, OpenVoteControls } from "./open-vote-controls";
import { defaultExclusions, isCancelable, isUndecided, isVotedOn, votesToOpen } from "./order";
import { RunningVoteControls } from "./running-vote";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

const ItemRules = lazy(() => import("../member/item-rules"), ["rules"], null, "at-once");
const WithdrawCandidate = lazy(() => import("./withdrawal"), ["proposal"], null, "at-once");

interface Props extends OfficerProps {
  floor: Floor;
  subject: Subject;
  call(subjectId: string): Promise<void>;
}

/** The chair's view of the current item or amendment and its vote. Key it by item: exclusions are per item. */
export function ChairSubjectCard({ live, register, floor, subject, call }: Props) {
  const { meeting, offices } = live;
  const { item, amendment, voting } = subject;
  const { vote } = floor;
  const rules = voting?.rules ?? {};
  const mayOpen = offices.isChair && floor.state === "NOTICED";
  const kinds = mayOpen ? votesToOpen(subject, floor) : [];
  const mayAmend = !amendment && voting !== null && !isVotedOn(item.id, floor);
  const showsOpeningControls = kinds.length > 0 || (mayOpen && mayAmend && item.amendments.some(isUndecided));
  const excluded = vote?.excluded ?? defaultExclusions(item);
  const reason = subject.votes.find(({ proposalId }) => proposalId === vote?.proposalId)?.cancelReason;
  const openingControls = showsOpeningControls && <OpenVoteControls {...{ live, register, floor, subject, kinds }} />;
  return (
    <section class="card stack">
      <SubjectHeading subject={subject} vote={vote} />
      {vote && <VoteProgress vote={vote} />}
      {reason && <blockquote dir="auto">{reason}</blockquote>}
      <NonVotingAttendeesNote floor={floor} />
      {vote?.phase === "ACTIVE" && <RunningVoteControls key={vote.proposalId} {...{ live, register, vote, rules }} />}
      {vote?.phase === "ACTIVE" && offices.isAdmin && fillsSeats(rules) && (
        <WithdrawCandidate vote={vote} onWithdrawn={live.reload} />
      )}
      {vote?.phase === "ACTIVE" && vote.tooFewOnline && (
        <Notice>{text("few-online", { least: Number(rules.leastBallots) })}</Notice>
      )}
      {vote?.phase === "TALLYING" && rules.secret && <AwaitedTrustees id={vote.proposalId} register={register} />}
      {vote?.phase === "PAPER" && <ButtonLink label={text("to-sheet")} href={`/m/${meeting.id}/sheet`} />}
      {vote?.phase !== "CLOSED" && openingControls}
      {!showsOpeningControls && excluded.length > 0 && <Exclusions {...{ register, excluded }} />}
      {voting && !vote && !offices.isChair && <p class="quiet">{text("chair.only")}</p>}
      <SubjectTextOrResult {...{ meeting, subject, vote }} />
      {vote?.phase === "CLOSED" && openingControls}
      {kinds.includes("AGAIN") && fillsSeats(rules) && <p class="quiet small">{text("again.withdraw")}</p>}
      {mayAmend && (
        <>
          <AmendmentList {...{ live, register, item, call }} />
          <AmendmentButton live={live} item={item} label={text("amendment.enter")}>
            <MembersField name="moverId" label={text("amendment.mover")} register={register} />
          </AmendmentButton>
        </>
      )}
      {voting && (
        <Disclosure title={meetingText("rules")}>{() => <ItemRules voting={voting} scale={live.scale} />}</Disclosure>
      )}
      {vote && (
        <div class="row">
          {(offices.isChair || offices.isAdmin) && isCancelable(vote.phase, !!rules.secret) && (
            <CancelVoteButton meetingId={meeting.id} proposalId={vote.proposalId} onCanceled={live.applyFloor} />
          )}
          <a href={`/p/${vote.proposalId}`}>{meetingText("to-vote")}</a>
        </div>
      )}
    </section>
  );
}
