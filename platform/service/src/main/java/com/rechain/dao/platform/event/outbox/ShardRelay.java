package com.rechain.dao.platform.event.outbox;

import io.agroal.api.AgroalDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Relays one part of the outbox in batches. Only one instance of a service does this at a time: the
 * one whose transaction has locked the lease row of this part. The others find the row locked and
 * wait.
 */
final class ShardRelay implements Runnable {
    private static final Logger LOG = Logger.getLogger(ShardRelay.class);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(500);

    /** With fewer events in a batch, the relay waits longer, so that more share the next one. */
    private static final int FEW = 100;

    private static final int LONGER = 5;

    private static final String LEASE =
            "SELECT id FROM outbox_lease WHERE id = ? FOR UPDATE SKIP LOCKED";

    private final int part;
    private final AgroalDataSource primary;
    private final EventSender sender;
    private final OutboxConfig config;
    private final RelayMetrics metrics;
    private final Semaphore work = new Semaphore(0);

    private boolean metLease;
    private volatile boolean stopping;
    private volatile double oldestAgeSeconds;

    /**
     * @param part the number of this relay, from 0
     */
    ShardRelay(
            int part,
            AgroalDataSource primary,
            EventSender sender,
            OutboxConfig config,
            RelayMetrics metrics) {
        this.part = part;
        this.primary = primary;
        this.sender = sender;
        this.config = config;
        this.metrics = metrics;
    }

    void wake() {
        work.release();
    }

    void stop() {
        stopping = true;
        wake();
    }

    /** How long the oldest event has waited; 0 if another instance relays this part. */
    double oldestAgeSeconds() {
        return oldestAgeSeconds;
    }

    @Override
    public void run() {
        while (!stopping) {
            try {
                metLease = false;
                int count = relayBatch();
                if (count < config.batchSize()) {
                    rest(config.pollEvery().multipliedBy(count < FEW && !metLease ? LONGER : 1));
                }
            } catch (SQLException | EventSender.NotSent e) {
                LOG.warnf("Failed to relay outbox events; will retry: %s", e.getMessage());
                rest(PAUSE_AFTER_FAILURE);
            } catch (InterruptedException _) {
                return;
            } catch (RuntimeException e) {
                LOG.error("Failed to relay outbox events; will retry", e);
                rest(PAUSE_AFTER_FAILURE);
            }
        }
    }

    /**
     * Relays one batch, or nothing if another instance has the lease. Returns the number of events.
     */
    int relayBatch() throws SQLException, EventSender.NotSent, InterruptedException {
        try (Connection connection = primary.getConnection()) {
            // An idle platform gets here every second. One query costs less than a transaction.
            if (!OutboxRows.any(connection, part, config.relays())) {
                oldestAgeSeconds = 0;
                return 0;
            }
            connection.setAutoCommit(false);
            boolean committed = false;
            try {
                int count = holdsLease(connection) ? relayBatch(connection) : relayNothing();
                connection.commit();
                committed = true;
                return count;
            } finally {
                // The pool would commit a transaction that is still open when the connection is
                // returned.
                if (!committed) {
                    connection.rollback();
                }
            }
        }
    }

    private int relayBatch(Connection connection)
            throws SQLException, EventSender.NotSent, InterruptedException {
        List<OutboxRows.Waiting> batch =
                OutboxRows.oldest(connection, part, config.relays(), config.batchSize());
        oldestAgeSeconds = batch.isEmpty() ? 0 : ageSeconds(batch.getFirst().message());
        if (!batch.isEmpty()) {
            metrics.send(sender, batch.stream().map(OutboxRows.Waiting::message).toList());
            OutboxRows.delete(connection, batch);
            metrics.relayed(batch.size());
        }
        return batch.size();
    }

    /** Another instance has the lease: it relays this part and reports how old its events are. */
    private int relayNothing() {
        metLease = true;
        oldestAgeSeconds = 0;
        return 0;
    }

    private boolean holdsLease(Connection connection) throws SQLException {
        try (PreparedStatement lease = connection.prepareStatement(LEASE)) {
            lease.setInt(1, part);
            try (ResultSet row = lease.executeQuery()) {
                return row.next();
            }
        }
    }

    private static double ageSeconds(OutboxMessage message) {
        return Duration.between(message.occurredAt(), Instant.now()).toMillis() / 1e3;
    }

    private void rest(Duration atMost) {
        try {
            if (work.tryAcquire(atMost.toMillis(), TimeUnit.MILLISECONDS)) {
                work.drainPermits();
            }
        } catch (InterruptedException _) {
            stopping = true;
        }
    }
}
