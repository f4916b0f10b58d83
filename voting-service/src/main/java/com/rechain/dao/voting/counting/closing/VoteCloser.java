package com.rechain.dao.voting.counting.closing;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.TallyRows;
import com.rechain.dao.voting.counting.result.ResultRows;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jboss.logging.Logger;

/**
 * Closes votes in two steps, each in its own transaction; any number of instances may do this at
 * once. First the box is locked, so that no more ballots get in, and marked as TALLYING. Then all
 * ballots are counted again. If the recount agrees with the counters, the result is certified. If
 * not, the box is held, an alarm is raised, and nothing is published. A secret vote is not
 * certified here, but passed on to be decrypted.
 */
@ApplicationScoped
public class VoteCloser {
    private static final Logger LOG = Logger.getLogger(VoteCloser.class);

    private final Primary primary;
    private final ResultPublisher results;
    private final ClosingConfig config;
    private final Clock clock;

    private final Counter mismatches;

    VoteCloser(
            Primary primary,
            ResultPublisher results,
            ClosingConfig config,
            Clock clock,
            MeterRegistry metrics) {
        this.primary = primary;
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
        each(
                due(BoxState.OPEN, endedBy),
                (connection, proposalId) -> lock(connection, proposalId, endedBy));
        each(due(BoxState.TALLYING, endedBy), this::certify);
    }

    /** One step of closing a vote, in its own transaction; returns whether it was done. */
    private interface Closing {
        boolean step(Connection connection, UUID proposalId) throws SQLException;
    }

    private void each(List<UUID> proposalIds, Closing closing) {
        for (UUID proposalId : proposalIds) {
            try {
                primary.transact(connection -> closing.step(connection, proposalId));
            } catch (RuntimeException e) {
                LOG.errorf(e, "Failed to close the vote on proposal %s; will retry", proposalId);
            }
        }
    }

    private List<UUID> due(BoxState state, Instant endedBy) {
        return primary.call(
                connection -> BoxRows.ended(connection, state, endedBy, config.batch()));
    }

    /** Waits for the ballots that are being written; after it, no ballot can be stored. */
    private boolean lock(Connection connection, UUID proposalId, Instant endedBy)
            throws SQLException {
        return !SecretElectionRows.isChecking(connection, proposalId, clock.instant())
                && BoxRows.lock(connection, proposalId)
                        .filter(row -> !row.endsAt().isAfter(endedBy))
                        .isPresent()
                && BoxRows.move(connection, proposalId, BoxState.OPEN, BoxState.TALLYING);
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
        if (!recount.counters().equals(TallyRows.running(connection, box).counters())) {
            return hold(connection, proposalId);
        }
        return box.rules().isSecret()
                ? BoxRows.move(connection, proposalId, BoxState.TALLYING, BoxState.DECRYPTING)
                : results.publish(
                        connection,
                        box,
                        row,
                        eligible -> Ruling.counted(box.decide(recount, eligible)));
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
