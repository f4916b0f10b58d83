package com.rechain.dao.media.storage.content;

import com.rechain.dao.media.storage.store.UploadParts;
import com.rechain.dao.platform.storage.sql.Primary;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;

/** A queue of deletions from the file storage: removed files and parts of ended uploads. */
@ApplicationScoped
public class ContentDeletionQueue {
    private static final Duration LEASE = Duration.ofMinutes(5);
    private static final Duration LONGEST_WRITE = Duration.ofHours(1);

    private final Primary primary;
    private final ContentStore contents;
    private final UploadParts parts;
    private final Clock clock;

    ContentDeletionQueue(Primary primary, ContentStore contents, UploadParts parts, Clock clock) {
        this.primary = primary;
        this.contents = contents;
        this.parts = parts;
        this.clock = clock;
    }

    /**
     * Call before writing content: schedules its deletion unless {@link #cancelDeletion} follows.
     */
    public void beginWriting(UUID id) {
        add(id, clock.instant().plus(LONGEST_WRITE));
    }

    /** Cancels the deletion of written content, if the current transaction commits. */
    public void cancelDeletion(UUID id) {
        primary.call(connection -> DeletionQueueRows.remove(connection, id));
    }

    /** Schedules the deletion of everything that is stored under {@code id}. */
    public void add(UUID id) {
        add(id, clock.instant());
    }

    private void add(UUID id, Instant dueAt) {
        primary.call(connection -> DeletionQueueRows.add(connection, id, dueAt));
    }

    /**
     * Deletes the content of the oldest due entry. A lease lets instances share the work. A failed
     * entry is retried after five minutes and does not block the others.
     *
     * @return the number of entries processed: 1, or 0 if none is due
     */
    public int deleteDue() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        Instant leaseEnd = now.plus(LEASE);
        Optional<UUID> due =
                primary.transact(connection -> DeletionQueueRows.claim(connection, now, leaseEnd));
        due.ifPresent(id -> delete(id, leaseEnd));
        return due.isPresent() ? 1 : 0;
    }

    private void delete(UUID id, Instant leaseEnd) {
        contents.delete(id);
        parts.delete(id);
        primary.call(connection -> DeletionQueueRows.finish(connection, id, leaseEnd));
    }
}
