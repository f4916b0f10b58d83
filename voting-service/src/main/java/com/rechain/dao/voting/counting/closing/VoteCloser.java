package com.rechain.dao.voting.counting.closing;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.TallyRows;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import com.rechain.dao.voting.box.kind.StepByVoteKind;
import com.rechain.dao.voting.box.paper.UrnCount;
import com.rechain.dao.voting.counting.result.ResultRows;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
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
 * once. First the box is locked against new ballots and marked as TALLYING. Then all ballots are
 * recounted. If the recount matches the counters, the result is certified. If not, the box becomes
 * HELD, an alarm is raised, and nothing is published. A secret vote is not certified here, but
 * passed on to be decrypted. Between the two steps, a meeting's vote may wait for paper ballots.
 */
@ApplicationScoped
public class VoteCloser {
    private static final Logger LOG = Logger.getLogger(VoteCloser.class);

    private final Primary primary;
    private final BallotBoxes boxes;
    private final StepByVoteKind<VoteEnding> endings;
    private final ResultPublisher results;
    private final ClosingConfig config;

    private final Clock clock;

    private final Counter mismatches;
    private final InviteeService invitees;

    VoteCloser(
            Primary primary,
            BallotBoxes boxes,
            Instance<VoteEnding> endings,
            ResultPublisher results,
            ClosingConfig config,
            Clock clock,
            MeterRegistry metrics,
            InviteeService invitees) {
        this.invitees = invitees;
        this.primary = primary;
        this.boxes = boxes;
        this.endings = new StepByVoteKind<>(endings, new VoteEnding() {});
        this.results = results;
        this.config = config;

        this.clock = clock;

        mismatches = metrics.counter("dao.tally.counter.mismatches");
    }

    /**
     * Closes the votes that have ended. A vote that cannot be closed does not hold up the others.
     */
    public void closeDue() {
        Instant endedBy = clock.instant().minus(config.grace());
        forEachVote(
                due(BoxState.OPEN, endedBy),
                proposalId -> end(boxes.find(proposalId).orElseThrow(), endedBy));
        forEachVote(due(BoxState.TALLYING, endedBy), this::certify);
    }

    /**
     * Closes one ended vote without the grace period; the caller must have waited for ballots in
     * flight. A secret vote keeps the grace period, because its proofs may still be being checked.
     * After a failure the scheduler retries.
     */
    public void closeNow(UUID proposalId) {
        forEachVote(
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
        forEachVote(List.of(proposalId), this::certify);
    }

    /** Cancels the votes that have waited too long for their paper ballots. */
    public void cancelOverdue() {
        endings.forEach(VoteEnding::cancelOverdue);
    }

    /** Runs a step for each vote. A failure is logged, and does not hold up the other votes. */
    public static void forEachVote(List<UUID> proposalIds, Consumer<UUID> step) {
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
                connection -> BoxRows.findEnded(connection, state, endedBy, config.batch()));
    }

    private void end(Box box, Instant endedBy) {
        invitees.admitBeforeClose(box);
        VoteEnding ending = endings.of(box.kind());
        VoteEnding.LockedStep step = ending.prepare(box);
        Instant settledBy = endedBy.minus(ending.extraGrace());
        primary.transact(connection -> {
            Optional<BoxStatus> ended = lock(connection, box.proposalId(), settledBy);
            return ended.isPresent() && step.end(connection, ended.get());
        });
    }

    /**
     * Locks the box, waiting for ballots being written. Empty unless it is open, has ended, and no
     * secret ballots are being checked.
     */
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
            return markHeld(connection, proposalId);
        }
        return box.rules().isSecret()
                ? startDecryption(connection, box)
                : results.publish(
                        connection,
                        box,
                        row,
                        eligible -> Ruling.counted(count.decide(recount, eligible)));
    }

    private boolean startDecryption(Connection connection, Box box) throws SQLException {
        boolean moved =
                BoxRows.changeState(
                        connection, box.proposalId(), BoxState.TALLYING, BoxState.DECRYPTING);
        if (box.rules().chairEnds()) {
            // Start decrypting now: it was scheduled for the published end, maybe hours away.
            SecretElectionRows.makeDue(
                    connection, box.proposalId(), clock.instant().truncatedTo(ChronoUnit.MICROS));
        }
        return moved;
    }

    private boolean markHeld(Connection connection, UUID proposalId) throws SQLException {
        BoxRows.changeState(connection, proposalId, BoxState.TALLYING, BoxState.HELD);
        mismatches.increment();
        LOG.errorf(
                "HELD: the recount of %s differs from its counters; the result is not published",
                proposalId);
        return false;
    }
}
