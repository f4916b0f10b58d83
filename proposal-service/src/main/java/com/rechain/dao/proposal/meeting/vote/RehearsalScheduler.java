package com.rechain.dao.proposal.meeting.vote;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.meeting.MeetingLifecycle;
import com.rechain.dao.proposal.meeting.MeetingRows;
import com.rechain.dao.proposal.proposal.Proposal;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Ends each rehearsal (practice meeting) after a day, and deletes it three hours after its end,
 * when the events of its votes have arrived.
 */
@ApplicationScoped
public class RehearsalScheduler {
    private static final Logger LOG = Logger.getLogger(RehearsalScheduler.class);
    private static final Duration MAX_LIFETIME = Duration.ofDays(1);
    private static final Duration WAIT_FOR_LATE_EVENTS = Duration.ofHours(3);

    private static final String OLD =
            "SELECT document FROM meeting WHERE rehearsal = TRUE AND created_at < ? ORDER BY created_at LIMIT 100";
    private static final List<String> DELETE_VOTE =
            List.of(
                    "DELETE FROM closed_discussion WHERE proposal_id = ?",
                    "DELETE FROM proposal WHERE id = ? AND meeting IS NOT NULL");

    private final MeetingRows rows;
    private final MeetingLifecycle meetings;
    private final MeetingVoteService votes;
    private final Primary primary;
    private final Clock clock;

    RehearsalScheduler(
            MeetingRows rows,
            MeetingLifecycle meetings,
            MeetingVoteService votes,
            Primary primary,
            Clock clock) {
        this.rows = rows;
        this.meetings = meetings;
        this.votes = votes;
        this.primary = primary;
        this.clock = clock;
    }

    @Scheduled(
            identity = "delete old rehearsals",
            every = "1h",
            delayed = "10m",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    public void tick() {
        Instant now = clock.instant();
        forEachCreatedBefore(
                now.minus(MAX_LIFETIME),
                old -> {
                    if (old.state() != MeetingState.CANCELED) {
                        votes.endRehearsal(old, Proposal.Identity.REHEARSAL);
                    }
                });
        Instant settled = now.minus(WAIT_FOR_LATE_EVENTS);
        forEachCreatedBefore(
                settled,
                old -> {
                    if (old.state() == MeetingState.CANCELED
                            && old.steps().getLast().at().isBefore(settled)) {
                        delete(old);
                    }
                });
    }

    /** Runs the action for each old rehearsal. One failure does not block the others. */
    private void forEachCreatedBefore(Instant time, Consumer<Meeting> action) {
        for (Meeting old : Sql.of(OLD, time).list(primary, rows::read)) {
            try {
                action.accept(old);
            } catch (RuntimeException e) {
                RetryLog.failedTo("delete rehearsal " + old.id(), LOG, e);
            }
        }
    }

    /** Deletes the meeting last, so that the next run can finish after a failure. */
    private void delete(Meeting rehearsal) {
        for (MeetingVote vote : rehearsal.votes()) {
            DELETE_VOTE.forEach(sql -> Sql.of(sql, vote.proposalId()).update(primary));
        }
        meetings.deleteRehearsal(rehearsal);
    }
}
