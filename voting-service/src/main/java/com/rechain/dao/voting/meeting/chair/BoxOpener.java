package com.rechain.dao.voting.meeting.chair;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.proposalservice.ProposalPublished;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxCreation;
import com.rechain.dao.voting.box.BoxPublished;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.electorate.freeze.ElectorateFreezer;
import com.rechain.dao.voting.counting.closing.VoteCloser;
import com.rechain.dao.voting.meeting.vote.MeetingLogOrder;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

/**
 * Opens a meeting's vote at once: creates its ballot box and freezes its electorate. If that fails,
 * the scheduler retries.
 */
@ApplicationScoped
class BoxOpener {
    private static final Duration PAUSE = Duration.ofMillis(25);
    private static final int MAX_ATTEMPTS = 80;

    private final Primary primary;
    private final MeetingLogOrder order;
    private final ElectorateFreezer freezer;
    private final BallotBoxes boxes;
    private final VoteCloser closer;

    BoxOpener(
            Primary primary,
            MeetingLogOrder order,
            ElectorateFreezer freezer,
            BallotBoxes boxes,
            VoteCloser closer) {
        this.primary = primary;
        this.order = order;
        this.freezer = freezer;
        this.boxes = boxes;
        this.closer = closer;
    }

    /**
     * Opens a vote.
     *
     * @param meeting the stored meeting, which must already contain this vote
     */
    void open(Meeting meeting, ProposalPublished published) {
        Box box = BoxCreation.check(published).orElseThrow();
        order.beforePublishing(meeting, box.proposalId());
        primary.transact(connection -> BoxCreation.store(connection, box, published));
        BoxPublished stored = new BoxPublished(box, published.weightDecimals());
        // Retry: the event's handler may hold the lease, or the start may be just ahead of this
        // clock.
        for (int tried = 0; tried < MAX_ATTEMPTS && !tryFreeze(stored); tried++) {
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        if (Objects.requireNonNull(box.meeting()).heldAt() != null) {
            closer.closeNow(box.proposalId());
        }
    }

    private boolean tryFreeze(BoxPublished stored) {
        freezer.freezeNew(stored);
        return boxes.status(stored.box().proposalId())
                .filter(status -> status.state() != BoxState.WAITING)
                .isPresent();
    }
}
