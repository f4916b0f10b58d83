package com.rechain.dao.voting.log.store;

import com.rechain.dao.platform.background.event.outbox.OutboxConfig;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.record.VoteRecord;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps records of votes and meetings in order in the public log. A single database logs records in
 * commit order. With shards that holds only within each shard, so a record must wait until the
 * earlier one has its position.
 */
@ApplicationScoped
public class LogPositionWaiter {
    /** The kind of cache tag that is announced to wake the sequencers. */
    public static final String WAITING_TAG = "log-waiting";

    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int MAX_ATTEMPTS = 60;

    private final Primary primary;
    private final Invalidations invalidations;
    private final boolean isSharded;

    @Inject
    LogPositionWaiter(Primary primary, Invalidations invalidations, OutboxConfig outbox) {
        this(primary, invalidations, outbox.relays() > 1);
    }

    LogPositionWaiter(Primary primary, Invalidations invalidations, boolean isSharded) {
        this.primary = primary;
        this.invalidations = invalidations;
        this.isSharded = isSharded;
    }

    /**
     * Waits up to three seconds until the stored records of these kinds have positions in the log.
     * Returns true if they do, or if there is only one shard.
     */
    public boolean awaitPositions(UUID id, List<VoteRecord.Kind> kinds) {
        if (!isSharded) {
            return true;
        }
        List<LogEntry> waiting = new ArrayList<>();
        for (VoteRecord.Kind kind : kinds) {
            primary.call(connection -> LogRecordRows.documents(connection, id, kind))
                    .forEach(document -> waiting.add(new LogEntry(id, Sha256.hex(document))));
        }
        for (int tried = 0; tried < MAX_ATTEMPTS; tried++) {
            waiting.removeIf(entry ->
                    primary.call(connection -> LogEntryRows.position(connection, entry))
                            .isPresent());
            if (waiting.isEmpty()) {
                return true;
            }
            if (tried == 0) {
                invalidations.now(List.of(Tags.of(WAITING_TAG, id)));
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return false;
    }
}
