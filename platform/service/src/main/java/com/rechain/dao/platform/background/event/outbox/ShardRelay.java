package com.rechain.dao.platform.background.event.outbox;

import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.telemetry.OutageLog;
import io.agroal.api.AgroalDataSource;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/**
 * Sends one part (a set of shards) of the outbox table to Kafka, in batches. Only one instance of a
 * service does this at a time: the one whose transaction has locked the lease row of this part. The
 * others find the row locked and wait.
 *
 * <p>Events that this process has just committed are sent from memory and without a transaction, if
 * no other events of their aggregates are waiting.
 */
final class ShardRelay implements Runnable {
    private static final Logger LOG = Logger.getLogger(ShardRelay.class);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(500);

    /** After a smaller batch than this, the relay waits longer so that the next one fills up. */
    private static final int SMALL_BATCH = 100;

    private static final int SLOW_POLL_FACTOR = 5;

    /** The number of rounds between two searches for events of crashed instances. */
    private static final int IDLE_ROUNDS = 4;

    private static final String LOCK_LEASE =
            "SELECT id FROM outbox_lease WHERE id = ? FOR UPDATE SKIP LOCKED";

    private final int part;
    private final AgroalDataSource primary;
    private final EventSender sender;
    private final OutboxConfig config;
    private final Counter relayed;
    private final Timer sending;
    private final OutageLog outage = new OutageLog(ShardRelay.class, "relay outbox events");
    private final Semaphore wakeUps = new Semaphore(0);

    private final BlockingQueue<OutboxMessage> ownMessages;
    private final AtomicBoolean pollRequested = new AtomicBoolean(true);
    private int idleRounds;
    private boolean leaseWasTaken;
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
            MeterRegistry metrics) {
        this.part = part;
        this.primary = primary;
        this.sender = sender;
        this.config = config;
        relayed = metrics.counter("dao.outbox.relayed");
        sending = metrics.timer("dao.outbox.send");
        ownMessages = new ArrayBlockingQueue<>(config.batchSize());
    }

    void onCommit(List<OutboxMessage> messages) {
        if (config.relays() > 1 || !messages.stream().allMatch(ownMessages::offer)) {
            requestPoll();
        }
        wakeUps.release();
    }

    void requestPoll() {
        pollRequested.set(true);
    }

    void stop() {
        stopping = true;
        wakeUps.release();
    }

    /** How long the oldest event has waited; 0 if another instance relays this part. */
    double oldestAgeSeconds() {
        return oldestAgeSeconds;
    }

    @Override
    public void run() {
        while (!stopping) {
            try {
                leaseWasTaken = false;
                int count = relayDue();
                // While the broker is down, the lease passes from one instance to the next.
                if (!leaseWasTaken) {
                    outage.succeeded();
                }
                if (count < config.batchSize()) {
                    awaitWork(
                            config.pollEvery()
                                    .multipliedBy(
                                            count < SMALL_BATCH && !leaseWasTaken
                                                    ? SLOW_POLL_FACTOR
                                                    : 1));
                }
            } catch (SQLException | EventSender.NotSent e) {
                requestPoll();
                outage.failed(String.valueOf(e.getMessage()));
                awaitWork(PAUSE_AFTER_FAILURE);
            } catch (InterruptedException _) {
                return;
            } catch (RuntimeException e) {
                requestPoll();
                LOG.error("Failed to relay outbox events; will retry", e);
                awaitWork(PAUSE_AFTER_FAILURE);
            }
        }
    }

    private int relayDue() throws SQLException, EventSender.NotSent, InterruptedException {
        List<OutboxMessage> messages = new ArrayList<>();
        ownMessages.drainTo(messages);
        boolean mustQueryTable =
                pollRequested.getAndSet(false)
                        || (messages.isEmpty() && ++idleRounds >= IDLE_ROUNDS);
        if (!mustQueryTable && (messages.isEmpty() || relayOwn(messages))) {
            return messages.size();
        }
        idleRounds = 0;
        int count = relayBatch();
        if (count >= config.batchSize() || leaseWasTaken) {
            // More events are waiting, or the other instance may not have seen ours.
            requestPoll();
        }
        return count;
    }

    /** Sends this process's own messages. Returns false if they must be read from the table. */
    private boolean relayOwn(List<OutboxMessage> messages)
            throws SQLException, EventSender.NotSent, InterruptedException {
        try (Connection connection = primary.getConnection()) {
            List<OutboxRows.UnsentRow> rows = OutboxRows.findIfNoOthersWait(connection, messages);
            if (rows.size() < messages.size()) {
                return false;
            }
            send(connection, rows);
            oldestAgeSeconds = 0;
            return true;
        }
    }

    /**
     * Relays one batch, or nothing if another instance has the lease. Returns the number of events.
     */
    int relayBatch() throws SQLException, EventSender.NotSent, InterruptedException {
        try (Connection connection = primary.getConnection()) {
            // One query costs less than a transaction.
            if (!OutboxRows.hasEvents(connection, part, config.relays())) {
                oldestAgeSeconds = 0;
                return 0;
            }
            connection.setAutoCommit(false);
            boolean committed = false;
            try {
                int count = tryLockLease(connection) ? relayBatch(connection) : relayNothing();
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
        List<OutboxRows.UnsentRow> batch =
                OutboxRows.oldest(connection, part, config.relays(), config.batchSize());
        send(connection, batch);
        return batch.size();
    }

    private void send(Connection connection, List<OutboxRows.UnsentRow> batch)
            throws SQLException, EventSender.NotSent, InterruptedException {
        oldestAgeSeconds = batch.isEmpty() ? 0 : ageSeconds(batch.getFirst().message());
        if (!batch.isEmpty()) {
            List<OutboxMessage> messages =
                    batch.stream().map(OutboxRows.UnsentRow::message).toList();
            Timer.Sample sample = Timer.start();
            sender.send(messages);
            sample.stop(sending);
            OutboxRows.delete(connection, batch);
            relayed.increment(batch.size());
        }
    }

    /** Another instance has the lease: it relays this part and reports how old its events are. */
    private int relayNothing() {
        leaseWasTaken = true;
        oldestAgeSeconds = 0;
        return 0;
    }

    private boolean tryLockLease(Connection connection) throws SQLException {
        return Sql.of(LOCK_LEASE, part).exists(connection);
    }

    private static double ageSeconds(OutboxMessage message) {
        return Duration.between(message.occurredAt(), Instant.now()).toMillis() / 1e3;
    }

    private void awaitWork(Duration atMost) {
        try {
            if (wakeUps.tryAcquire(atMost.toMillis(), TimeUnit.MILLISECONDS)) {
                wakeUps.drainPermits();
            }
        } catch (InterruptedException _) {
            stopping = true;
        }
    }
}
