package com.rechain.dao.voting.meeting.vote;

import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.proposalservice.ProposalPublished;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.box.BoxCancellation;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.kind.PublicationOrder;
import com.rechain.dao.voting.box.meeting.EarlierRecords;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Keeps the records of a meeting and those of its votes in order in the public log, whichever event
 * or request comes first. A vote is published after its opening, and after the end of the earlier
 * votes on its item. The minutes follow the end of all votes.
 *
 * <p>Call it outside a transaction. It throws {@code unavailable} while an earlier record is
 * missing.
 */
@ApplicationScoped
public class MeetingLogOrder implements PublicationOrder {
    private final MeetingFloors floors;
    private final EarlierRecords log;
    private final Primary primary;
    private final Invalidations invalidations;

    MeetingLogOrder(
            MeetingFloors floors,
            EarlierRecords log,
            Primary primary,
            Invalidations invalidations) {
        this.floors = floors;
        this.log = log;
        this.primary = primary;
        this.invalidations = invalidations;
    }

    /** Whether it is a vote of a deleted rehearsal, whose opening will never be found. */
    @Override
    public boolean isDeleted(ProposalPublished published) {
        MeetingPart part = published.meeting();
        return part != null && part.rehearsal() && floors.read(part.meetingId()).isEmpty();
    }

    /** Does nothing for a vote outside a meeting. */
    @Override
    public void beforePublishing(ProposalPublished published) {
        MeetingPart part = published.meeting();
        if (part != null) {
            UUID voteId = published.proposalId();
            beforePublishing(
                    floors.findWithVote(part.meetingId(), voteId)
                            .orElseThrow(EarlierRecords::notLoggedYet),
                    voteId);
        }
    }

    /**
     * Waits until the records that must precede a vote are in the log.
     *
     * @param meeting the stored copy of the meeting
     */
    public void beforePublishing(Meeting meeting, UUID voteId) {
        MeetingItem item = meeting.itemOf(voteId).orElseThrow();
        List<MeetingVote> earlier =
                meeting.steps().stream()
                        .filter(step -> step.kind() == MeetingStep.StepKind.OPENED)
                        .map(step -> Objects.requireNonNull(step.subjectId()))
                        .takeWhile(id -> !id.equals(voteId))
                        .filter(item::covers)
                        .flatMap(id -> meeting.vote(id).stream())
                        .toList();
        endAll(earlier);
        log.awaitOpenings(meeting.id());
    }

    public void beforeMinutes(Meeting meeting) {
        endAll(meeting.votes());
    }

    /**
     * Waits until the votes' ends are logged. A result is logged before the meeting has it, but a
     * cancellation's event may still be on its way, so those boxes are canceled here.
     */
    private void endAll(List<MeetingVote> votes) {
        votes.stream()
                .filter(vote -> MeetingVote.CANCELED.equals(vote.outcome()))
                .forEach(this::cancelBox);
        log.awaitEnds(votes);
    }

    private void cancelBox(MeetingVote vote) {
        UUID proposalId = vote.proposalId();
        BoxState state =
                primary.call(connection -> BoxRows.status(connection, proposalId))
                        .orElseThrow(EarlierRecords::notLoggedYet)
                        .state();
        if (state == BoxState.CANCELED || state == BoxState.CLOSED) {
            return;
        }
        // An older proposal-service sends the canceling account only in its event.
        UUID by = Optional.ofNullable(vote.canceledBy()).orElseThrow(EarlierRecords::notLoggedYet);
        if (primary.transact(connection -> BoxCancellation.cancel(connection, proposalId, by))) {
            invalidations.now(List.of(VoteChanges.tag(proposalId)));
        }
    }
}
