package com.rechain.dao.proposal.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.tally.meeting.MeetingOrder;
import com.rechain.dao.tally.meeting.MeetingOrder.Breach;
import com.rechain.dao.tally.meeting.MeetingOrder.Ending;
import com.rechain.dao.tally.meeting.MeetingOrder.Question;
import java.util.Comparator;
import java.util.Optional;

/**
 * Checks that a meeting's next step, such as opening a vote, is allowed after its earlier steps. It
 * replays them in {@link MeetingOrder}, the state machine that verifiers of the public log use too.
 * Create one instance for each check.
 */
public final class MeetingStepCheck {

    private final MeetingOrder order = new MeetingOrder();
    private final MeetingState state;

    public MeetingStepCheck(Meeting meeting) {
        state = meeting.state();
        boolean isPostal = meeting.details().form() == MeetingForm.POSTAL;
        if (state != MeetingState.DRAFT && state != MeetingState.CANCELED) {
            order.notice(isPostal);
            order.officers();
            meeting.items().forEach(item -> replay(item, isPostal));
        }
        if (state == MeetingState.FINISHED) {
            order.minutes();
        }
    }

    public void requireMayAppoint() {
        refuseIfBreached(order.officers());
    }

    public void requireMayAmend(MeetingItem item) {
        refuseIfBreached(order.amended(item.id()));
    }

    public void requireMayOpenVote(MeetingItem item, MeetingVote vote, boolean isOnAmendment) {
        refuseIfBreached(open(item, vote, isOnAmendment));
    }

    public void requireMayCorrect() {
        refuseIfBreached(order.corrected());
    }

    public void requireMayFinishMinutes() {
        refuseIfBreached(order.minutes());
    }

    /** Replays an item's votes. Postal results count as undecrypted; voting-service checks that. */
    private void replay(MeetingItem item, boolean isPostal) {
        Ending endingWithResult = isPostal ? Ending.SEALED : Ending.DECIDED;
        item.allVotes()
                .sorted(Comparator.comparing(MeetingVote::openedAt))
                .forEach(vote -> {
                    open(item, vote, !item.votes().contains(vote));
                    if (vote.outcome() != null) {
                        Ending ending =
                                vote.noBallots() && !isPostal ? Ending.EMPTY : endingWithResult;
                        order.ended(
                                vote.proposalId(),
                                MeetingVote.CANCELED.equals(vote.outcome())
                                        ? Ending.CANCELED
                                        : ending);
                    }
                });
    }

    private Optional<Breach> open(MeetingItem item, MeetingVote vote, boolean isOnAmendment) {
        Question itemQuestion =
                vote.kind() == MeetingVote.VoteKind.SECOND_ROUND
                        ? Question.SECOND_ROUND
                        : Question.MOTION;
        return order.opened(
                item.id(),
                vote.proposalId(),
                isOnAmendment ? Question.AMENDMENT : itemQuestion,
                vote.heldAt() != null);
    }

    private void refuseIfBreached(Optional<Breach> breach) {
        breach.map(this::problem).ifPresent(MeetingRefusals::refuse);
    }

    private Problem problem(Breach breach) {
        return switch (breach) {
            case NOT_NOTICED, FINISHED -> MeetingRefusals.wrongState(state);
            case VOTE_RUNNING, VOTE_OUT_OF_TURN ->
                    ProposalProblem.VOTE_UNDECIDED.with(
                            "A vote has no result yet. It is open, or waits for its paper ballots or its trustees.");
            case ITEM_VOTED ->
                    ProposalProblem.ITEM_VOTED.with(
                            "The item has been put to the vote, so its text no longer changes.");
            case MEETING_VOTED ->
                    ProposalProblem.ITEM_VOTED.with(
                            "The meeting has voted, so its notice no longer changes. Add an item, or end the meeting and copy it.");
            case NO_FIRST_ROUND ->
                    ProposalProblem.NO_SECOND_ROUND.with("A second round follows a result.");
            case POSTAL ->
                    ProposalProblem.MEETING_STATE.with(
                            "A postal meeting votes once on each item, as the notice has it.");
        };
    }
}
