package com.rechain.dao.voting.counting.closing;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.meeting.JournalFile;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.Boxes;
import com.rechain.dao.voting.box.ballot.SignatureConfig;
import com.rechain.dao.voting.box.ballot.TallyRows;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import com.rechain.dao.voting.box.paper.SheetRows;
import com.rechain.dao.voting.box.paper.UrnCount;
import com.rechain.dao.voting.counting.result.ResultRows;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Closes votes in two steps, each in its own transaction; any number of instances may do this at
 * once. First the box is locked, so that no more ballots get in, and marked as TALLYING. Then all
 * ballots are counted again. If the recount agrees with the counters, the result is certified. If
 * not, the box is held, an alarm is raised, and nothing is published. A secret vote is not
 * certified here, but passed on to be decrypted. Between the two steps, a vote of a meeting may
 * wait for paper.
 */
@ApplicationScoped
public class VoteCloser {
    private static final Logger LOG = Logger.getLogger(VoteCloser.class);

    private final Primary primary;
    private final Boxes boxes;
    private final MeetingClosing meetings;
    private final ResultPublisher results;
    private final ClosingConfig config;
    private final SignatureConfig signatures;
    private final Clock clock;

    private final Counter mismatches;
    private final InviteeService invitees;

    VoteCloser(
            Primary primary,
            Boxes boxes,
            MeetingClosing meetings,
            ResultPublisher results,
            ClosingConfig config,
            SignatureConfig signatures,
            Clock clock,
            MeterRegistry metrics,
            InviteeService invitees) {
        this.invitees = invitees;
        this.primary = primary;
        this.boxes = boxes;
        this.meetings = meetings;
        this.results = results;
        this.config = config;
        this.signatures = signatures;
        this.clock = clock;

        mismatches = metrics.counter("dao.tally.counter.mismatches");
    }

    /**
     * Closes the votes that have ended. A vote that cannot be closed does not hold up the others.
     */
    public void closeDue() {
        Instant endedBy = clock.instant().minus(config.grace());
        each(
                due(BoxState.OPEN, endedBy),
                proposalId -> end(boxes.find(proposalId).orElseThrow(), endedBy));
        each(due(BoxState.TALLYING, endedBy), this::certify);
    }

    /**
     * Closes one vote without the grace, if it has ended. The caller has waited for the ballots in
     * time. A secret vote keeps the grace, because its ballots may still be checked. After a
     * failure the scheduler tries again.
     */
    public void closeNow(UUID proposalId) {
        each(
                List.of(proposalId),
                id -> {
                    Box box = boxes.find(id).orElseThrow();
                    end(
                            box,
                            clock.instant()
                                    .minus(
                                            box.rules().isSecret()
                                                    ? config.grace()
                                                    : Duration.ZERO));
                    certify(id);
                });
    }

    /** Counts a vote whose ballots are final. After a failure the scheduler tries again. */
    public void countNow(UUID proposalId) {
        each(List.of(proposalId), this::certify);
    }

    /** Cancels the votes that have waited too long for their sheets. */
    public void cancelOverdue() {
        each(
                primary.call(SheetRows.overdue(clock.instant())::ids),
                proposalId ->
                        primary.transact(connection -> meetings.giveUp(connection, proposalId)));
    }

    private static void each(List<UUID> proposalIds, Consumer<UUID> step) {
        for (UUID proposalId : proposalIds) {
            try {
                step.accept(proposalId);
            } catch (RuntimeException e) {
                LOG.errorf(e, "Failed to close the vote on proposal %s; will retry", proposalId);
            }
        }
    }

    private List<UUID> due(BoxState state, Instant endedBy) {
        return primary.call(
                connection -> BoxRows.ended(connection, state, endedBy, config.batch()));
    }

    private void end(Box box, Instant endedBy) {
        invitees.admitBeforeClose(box);
        Optional<JournalFile> journal = meetings.journal(box);
        // A signed ballot of the last second may still wait for a node.
        Instant settledBy =
                box.rules().token() == null ? endedBy : endedBy.minus(signatures.deadline());
        primary.transact(connection -> {
            Optional<BoxStatus> ended = lock(connection, box.proposalId(), settledBy);
            if (ended.isEmpty()) {
                return false;
            }
            return journal.isPresent()
                    ? meetings.end(connection, box, ended.get(), journal.get())
                    : BoxRows.move(connection, box.proposalId(), BoxState.OPEN, BoxState.TALLYING);
        });
    }

    /** Waits for the ballots that are being written; empty unless the box is open and has ended. */
    private Optional<BoxStatus> lock(Connection connection, UUID proposalId, Instant endedBy)
            throws SQLException {
        return SecretElectionRows.isChecking(connection, proposalId, clock.instant())
                ? Optional.empty()
                : BoxRows.lock(connection, proposalId)
                        .filter(row ->
                                row.state() == BoxState.OPEN && !row.endsAt().isAfter(endedBy));
    }

    private void certify(UUID proposalId) {
        primary.transact(connection -> certify(connection, proposalId));
    }

    private boolean certify(Connection connection, UUID proposalId) throws SQLException {
        if (!ResultRows.claim(connection, proposalId)) {
            return false;
        }
        Optional<BoxStatus> tallying =
                BoxRows.status(connection, proposalId)
                        .filter(row -> row.state() == BoxState.TALLYING);
        return tallying.isPresent() && certify(connection, tallying.get());
    }

    private boolean certify(Connection connection, BoxStatus row) throws SQLException {
        UUID proposalId = row.proposalId();
        Box box = BoxRows.find(connection, proposalId).orElseThrow();
        Tally recount = TallyRows.recount(connection, box);
        UrnCount count = UrnCount.find(connection, box);
        if (!count.fits()
                || !recount.counters().equals(TallyRows.running(connection, box).counters())) {
            return hold(connection, proposalId);
        }
        return box.rules().isSecret()
                ? passOn(connection, box)
                : results.publish(
                        connection,
                        box,
                        row,
                        eligible -> Ruling.counted(count.decide(recount, eligible)));
    }

    private boolean passOn(Connection connection, Box box) throws SQLException {
        boolean moved =
                BoxRows.move(connection, box.proposalId(), BoxState.TALLYING, BoxState.DECRYPTING);
        if (box.rules().chairEnds()) {
            // The election is due at the published end, which may be hours ahead.
            SecretElectionRows.wake(
                    connection, box.proposalId(), clock.instant().truncatedTo(ChronoUnit.MICROS));
        }
        return moved;
    }

    private boolean hold(Connection connection, UUID proposalId) throws SQLException {
        BoxRows.move(connection, proposalId, BoxState.TALLYING, BoxState.HELD);
        mismatches.increment();
        LOG.errorf(
                "HELD: the recount of %s differs from its counters; the result is not published",
                proposalId);
        return false;
    }
}
