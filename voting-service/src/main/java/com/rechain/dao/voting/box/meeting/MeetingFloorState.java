package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.voting.VotingProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The live state of a meeting: its agenda, its current item and who is present.
 *
 * @param subjectId the item or amendment that the chair called last
 * @param desk the log of check-ins and proxies, with the current attendance
 */
public record MeetingFloorState(Meeting meeting, @Nullable UUID subjectId, CheckInDeskState desk) {
    private static final Duration CHECK_IN_BEFORE_START = Duration.ofHours(1);

    public UUID id() {
        return meeting.id();
    }

    public Journal journal() {
        return desk.journal();
    }

    public boolean isPostal() {
        return meeting.details().form() == MeetingForm.POSTAL;
    }

    /** Whether nothing can change any more. */
    public boolean isOver() {
        return meeting.state() == MeetingState.FINISHED || meeting.state() == MeetingState.CANCELED;
    }

    /** When the start was last postponed; {@link Instant#MIN} if never. */
    public Instant postponedAt() {
        return NoticeJournalEntries.lastPostponement(meeting.steps())
                .map(MeetingStep::at)
                .orElse(Instant.MIN);
    }

    /**
     * Whether members can check themselves in now. Early check-ins must not count for the quorum.
     */
    public boolean canJoin(Instant now) {
        MeetingDetails details = meeting.details();
        Instant postponedAt = postponedAt();
        boolean hasBegun =
                subjectId != null
                        || meeting.votes().stream()
                                .anyMatch(vote -> vote.openedAt().isAfter(postponedAt))
                        || !now.isBefore(details.startsAt().minus(CHECK_IN_BEFORE_START));
        return hasBegun
                && meeting.state() == MeetingState.NOTICED
                && (details.form() == MeetingForm.ONLINE || details.form() == MeetingForm.HYBRID);
    }

    /** The error for an action that the meeting's state or form does not allow. */
    public ProblemException refusal(String detail) {
        return new ProblemException(
                VotingProblem.MEETING_STATE.with(detail).and("state", meeting.state()));
    }
}
