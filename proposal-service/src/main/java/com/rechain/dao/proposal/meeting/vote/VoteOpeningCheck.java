package com.rechain.dao.proposal.meeting.vote;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.meeting.MeetingVote.VoteKind;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi.Opening;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.meeting.MeetingChange;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.Participant;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Set;

/**
 * Validates a request to open a vote in a meeting. The request's {@code heldAt} is null for a live
 * vote, and otherwise the past time of a paper vote that is entered afterwards.
 */
record VoteOpeningCheck(MeetingChange change, Opening opening) {

    void requireAllowed() {
        change.requireUnfinished();
        if (!isPaperRepeatOfPostalVote()) {
            change.requireLive();
        }
        Meeting meeting = change.meeting();
        Participant by = Participant.signedIn(opening.by());
        Instant heldAt = opening.heldAt();
        if (heldAt == null) {
            by.requireChair(meeting);
            change.requireState(MeetingState.NOTICED);
            return;
        }
        by.requireOfficer(meeting);
        if (opening.kind() == VoteKind.AGAIN) {
            by.requireChair(meeting);
        }
        if (!meeting.details().paper()) {
            throw MeetingRefusals.invalid(
                    "heldAt",
                    "paper",
                    "The notice does not allow paper, so no vote can be entered afterwards.");
        }
        Instant noticedAt =
                meeting.steps().reversed().stream()
                        .filter(step -> step.correction() != null && !change.isPostal())
                        .findFirst()
                        .orElse(meeting.steps().getFirst())
                        .at();
        if (heldAt.isBefore(noticedAt) || !heldAt.isBefore(change.now())) {
            throw MeetingRefusals.invalid(
                    "heldAt", "held-at", "It must be between the latest notice and now.");
        }
    }

    /**
     * Whether this repeats a postal item on paper, dated at the meeting's end and with the same
     * voters. voting-service checks that the first vote had too few secret ballots to decrypt.
     */
    private boolean isPaperRepeatOfPostalVote() {
        return opening.kind() == VoteKind.AGAIN
                && change.meeting()
                        .item(opening.subjectId())
                        .filter(item ->
                                Set.copyOf(item.nextExcluded())
                                        .equals(Set.copyOf(opening.excluded())))
                        .isPresent()
                && change.meeting().details().endsAt().equals(opening.heldAt());
    }

    void requireSameAsRunning(MeetingVote running) {
        MeetingRefusals.require(
                Set.copyOf(opening.excluded()).equals(Set.copyOf(running.excluded()))
                        && Objects.equals(opening.heldAt(), running.heldAt()),
                ProposalProblem.VOTE_UNDECIDED,
                "A vote on it, with other exclusions or another time, has no result yet.");
    }

    /** Refuses a concurrent opening: voting-service checks for an open vote without a lock. */
    void requireNoNewVote() {
        MeetingRefusals.require(
                change.meeting().votes().size() <= opening.knownVotes(),
                ProposalProblem.VOTE_UNDECIDED,
                "Another vote of the meeting has just been opened. It must end first.");
    }

    /** Refuses a time before an earlier vote on the item. Officers enter whole minutes. */
    void requireInOrder() {
        Instant heldAt = opening.heldAt();
        if (heldAt != null
                && change.meeting()
                        .itemOf(opening.subjectId())
                        .orElseThrow()
                        .allVotes()
                        .filter(vote -> !MeetingVote.CANCELED.equals(vote.outcome()))
                        .map(vote -> Objects.requireNonNullElse(vote.heldAt(), vote.openedAt()))
                        .anyMatch(earlier ->
                                heldAt.isBefore(earlier.truncatedTo(ChronoUnit.MINUTES)))) {
            throw MeetingRefusals.invalid(
                    "heldAt", "held-at", "It must not be before an earlier vote on this item.");
        }
    }
}
