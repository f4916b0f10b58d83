import { Button } from "../../../components/form/button";
import { ignoreEnter } from "../../../components/form/ignore-enter";
import { messages } from "../../../i18n/messages";
import type { BallotProposal } from "../../proposal/vote/ballot-spec";
import { BallotFacts } from "../../proposal/vote/cast/ballot-facts";
import type { MeetingMember } from "../member/meeting-member";
import type { VoteTerms } from "../member/representation";
import { BallotBody } from "./ballot-body";
import { BallotProxies } from "./ballot-proxies";
import { useBallotInSet, useBallotSet, validateBallots } from "./ballot-set";
import { useBallot } from "./use-ballot";
import { type AttendanceTotals, WeightWarning } from "./weight-warning";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

interface Props {
  /** Null between votes. The component stays mounted, so that its code is already loaded when a vote opens. */
  proposal: BallotProposal | null;
  member: MeetingMember;
  terms: VoteTerms;
  totals: AttendanceTotals | null;
}

/** The ballot form for an attendee of a live meeting, for the vote that the chair has opened. */
export default function HallBallot({ proposal, ...props }: Props) {
  return proposal && <OpenBallot key={proposal.id} proposal={proposal} {...props} />;
}

function OpenBallot({ proposal, member, terms, totals }: Props & { proposal: BallotProposal }) {
  const ballot = useBallot(proposal, member.outbox);
  const set = useBallotSet();
  useBallotInSet(set, ballot);
  const forGivers = set.editable().filter(({ giverId }) => giverId).length;
  const count = forGivers + Number(ballot.isEditable);
  const isBusy = ballot.isChecking || ballot.isEncrypting;
  const submit = (event: Event & { currentTarget: HTMLFormElement }) => {
    event.preventDefault();
    const ballots = set.editable();
    for (const one of validateBallots(ballots, event.currentTarget) ? ballots : []) {
      void one.send();
    }
  };
  return (
    <form class="card my-vote" onSubmit={submit} onKeyDown={ignoreEnter} noValidate>
      <BallotBody ballot={ballot} isLate={member.weight !== "0"} takesFocus />
      <BallotProxies ballot={ballot} member={member} terms={terms} set={set} />
      {count > 0 && (
        <>
          <BallotFacts proposal={proposal}>
            <WeightWarning proposal={proposal} member={member} totals={totals} />
          </BallotFacts>
          <Button
            type="submit"
            kind="primary"
            label={
              count > 1
                ? meetingText("giver.cast", { count })
                : text(ballot.stored && forGivers === 0 ? "cast.again" : "cast")
            }
            disabled={isBusy}
            aria-busy={isBusy}
          />
        </>
      )}
    </form>
  );
}
