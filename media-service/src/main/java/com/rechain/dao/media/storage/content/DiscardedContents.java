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

/** Deletes the content of files and uploads that are gone. */
@ApplicationScoped
public class DiscardedContents {
    private static final Duration LEASE = Duration.ofMinutes(5);
    private static final Duration LONGEST_WRITE = Duration.ofHours(1);

    private final Primary primary;
    private final ContentStore contents;
    private final UploadParts parts;
    private final Clock clock;

    DiscardedContents(Primary primary, ContentStore contents, UploadParts parts, Clock clock) {
        this.primary = primary;
        this.contents = contents;
        this.parts = parts;
        this.clock = clock;
    }

    /** Notes that content is going to be written, and is to be deleted if it is not kept. */
    public void beginWriting(UUID id) {
        add(id, clock.instant().plus(LONGEST_WRITE));
    }

    /** Keeps content that was written, if the current transaction commits. */
    public void keep(UUID id) {
        primary.call(connection -> DiscardedRows.remove(connection, id));
    }

    /** Notes that everything that is stored under {@code id} is to be deleted. */
    public void add(UUID id) {
        add(id, clock.instant());
    }

    private void add(UUID id, Instant dueAt) {
        primary.call(connection -> DiscardedRows.add(connection, id, dueAt));
    }

    /**
     * Deletes what is due for the longest time. Instances share the work. What fails is tried again
     * in some minutes, and does not keep back the others.
     *
     * @return how many entries were worked through: 1, or 0 if nothing is due
     */
    public int deleteDue() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        Instant reservedUntil = now.plus(LEASE);
        Optional<UUID> due =
                primary.transact(connection -> DiscardedRows.claim(connection, now, reservedUntil));
        due.ifPresent(id -> delete(id, reservedUntil));
        return due.isPresent() ? 1 : 0;
    }

    private void delete(UUID id, Instant reservedUntil) {
        contents.delete(id);
        parts.delete(id);
        primary.call(connection -> DiscardedRows.finish(connection, id, reservedUntil));
    }
}
