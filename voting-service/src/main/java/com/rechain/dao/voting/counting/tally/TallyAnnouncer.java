package com.rechain.dao.voting.counting.tally;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.background.event.outbox.OutboxConfig;
import com.rechain.dao.platform.background.event.outbox.OutboxMessage;
import com.rechain.dao.platform.background.event.outbox.OutboxRows;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.ShardSlot;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.WithdrawalRows;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jboss.logging.Logger;

/**
 * Publishes a tally.updated event when a running tally has changed, at most once per interval over
 * all instances. An instance keeps in memory which tallies it has changed. A slower sweep over all
 * open votes finds the tallies that a crashed instance did not announce. Hidden tallies are never
 * announced.
 */
@ApplicationScoped
public class TallyAnnouncer {
    private static final Logger LOG = Logger.getLogger(TallyAnnouncer.class);
    private static final int MAX_BOXES = 10_000;
    private static final int BATCH_SIZE = 200;

    private final Set<UUID> changed = ConcurrentHashMap.newKeySet();
    private final BallotBoxes boxes;
    private final Primary primary;
    private final Outbox outbox;
    private final TallyConfig config;
    private final Clock clock;
    private final OutboxConfig outboxConfig;

    TallyAnnouncer(
            BallotBoxes boxes,
            Primary primary,
            Outbox outbox,
            TallyConfig config,
            Clock clock,
            OutboxConfig outboxConfig) {
        this.outboxConfig = outboxConfig;
        this.boxes = boxes;
        this.primary = primary;
        this.outbox = outbox;
        this.config = config;
        this.clock = clock;
    }

    /** Notes that ballots of this proposal have been committed. */
    public void tallyChanged(UUID proposalId) {
        changed.add(proposalId);
    }

    @Scheduled(
            every = "${dao.tally.announce-every:1s}",
            concurrentExecution = ConcurrentExecution.SKIP)
    @RunOnVirtualThread
    void announceChanged() {
        List<UUID> due = changed.stream().sorted().toList();
        // Remove them first, so that a ballot stored during the read marks its vote again.
        due.forEach(changed::remove);
        for (List<UUID> ofShard :
                due.stream()
                        .collect(
                                Collectors.groupingBy(
                                        id -> ShardSlot.of(id) % outboxConfig.relays()))
                        .values()) {
            ofShard.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).forEach(this::tryToAnnounce);
        }
    }

    private void tryToAnnounce(List<UUID> proposalIds) {
        try {
            List<Box> shown =
                    proposalIds.stream()
                            .flatMap(id -> boxes.find(id).stream())
                            .filter(box -> !box.hidesUntilClose())
                            .toList();
            if (!shown.isEmpty()) {
                changed.addAll(primary.transact(connection -> announce(connection, shown)));
                outbox.notifyInserted();
            }
        } catch (RuntimeException e) {
            LOG.debugf(
                    "Failed to announce %d tallies; will retry: %s",
                    proposalIds.size(), e.getMessage());
            changed.addAll(proposalIds);
        }
    }

    @Scheduled(every = "30s", concurrentExecution = ConcurrentExecution.SKIP)
    @RunOnVirtualThread
    void sweep() {
        changed.addAll(unannounced());
    }

    /** Open boxes whose tally differs from the last announcement. */
    List<UUID> unannounced() {
        List<UUID> open =
                primary.call(connection -> BoxRows.findOpen(connection, MAX_BOXES)).stream()
                        .filter(id -> !isKnownAsHidden(id))
                        .toList();
        List<UUID> found = new ArrayList<>();
        for (int from = 0; from < open.size(); from += BATCH_SIZE) {
            List<UUID> some = open.subList(from, Math.min(from + BATCH_SIZE, open.size()));
            found.addAll(
                    primary.call(
                            connection -> TallyAnnouncementRows.unannounced(connection, some)));
        }
        return found;
    }

    private boolean isKnownAsHidden(UUID proposalId) {
        return boxes.findInMemory(proposalId).filter(Box::hidesUntilClose).isPresent();
    }

    /**
     * Announces the tallies that have changed. Returns the votes that must be tried again later.
     */
    private List<UUID> announce(Connection connection, List<Box> shown) throws SQLException {
        List<UUID> ids = shown.stream().map(Box::proposalId).toList();
        TallyAnnouncementRows.lock(connection, ids);
        CounterBatch counters = CounterBatch.read(connection, ids);
        List<BoxTally> tallies =
                shown.stream()
                        .map(box -> new BoxTally(box, counters.running(box)))
                        .filter(one -> !one.tally().counters().isEmpty())
                        .toList();
        List<UUID> refused = tallies.isEmpty() ? List.of() : claimAndInsert(connection, tallies);
        return refused.isEmpty() ? refused : TallyAnnouncementRows.unannounced(connection, refused);
    }

    /**
     * Claims the announcements in one round trip and inserts their events. Returns the votes whose
     * claim failed.
     */
    private List<UUID> claimAndInsert(Connection connection, List<BoxTally> tallies)
            throws SQLException {
        Instant now = clock.instant();
        Instant lastBefore = now.minus(config.announceEvery());
        int[] claimed =
                Sql.updateAll(
                        connection,
                        tallies.stream().map(one -> one.claim(now, lastBefore)).toList());
        List<OutboxMessage> events = new ArrayList<>();
        List<UUID> refused = new ArrayList<>();
        for (int i = 0; i < claimed.length; i++) {
            Box box = tallies.get(i).box();
            if (claimed[i] == 1) {
                TallyUpdated update =
                        TallyUpdated.of(
                                box,
                                tallies.get(i).tally(),
                                WithdrawalRows.find(connection, box),
                                now);
                events.add(outbox.message(TallyUpdated.TYPE, box.proposalId(), update));
            } else {
                refused.add(box.proposalId());
            }
        }
        // Like ballot events, these are sent with the outbox relay's next batch.
        OutboxRows.insert(connection, events);
        return refused;
    }

    private record BoxTally(Box box, Tally tally) {
        Sql claim(Instant now, Instant lastBefore) {
            return TallyAnnouncementRows.claiming(
                    box.proposalId(), tally.counters(), now, lastBefore);
        }
    }
}
