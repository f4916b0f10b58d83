package com.rechain.dao.media.upload;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.media.storage.content.ContentDeletionQueue;
import com.rechain.dao.media.storage.store.UploadParts;
import com.rechain.dao.media.upload.PartOutcome.Continued;
import com.rechain.dao.media.upload.PartOutcome.Mismatch;
import com.rechain.dao.media.upload.PartOutcome.TooLong;
import com.rechain.dao.media.upload.UploadService.ReceivedFile;
import com.rechain.dao.media.upload.body.BodyReceiver;
import com.rechain.dao.media.upload.body.TemporaryFile;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Collects the parts of resumable uploads. Each megabyte is stored as soon as it has arrived, so
 * that a lost connection or instance costs little. Any instance can continue.
 */
@ApplicationScoped
public class PartialUploads {
    private static final int PART_SIZE = 1024 * 1024;
    // The maximum of incomplete uploads per user. Older ones count as abandoned.
    static final int MAX_OPEN = 20;
    private static final int BATCH = 100;

    private final Primary primary;
    private final UploadParts parts;
    private final ContentDeletionQueue discarded;
    private final BodyReceiver receiver;
    private final UploadService uploads;
    private final MediaConfig config;
    private final Clock clock;

    PartialUploads(
            Primary primary,
            UploadParts parts,
            ContentDeletionQueue discarded,
            BodyReceiver receiver,
            UploadService uploads,
            MediaConfig config,
            Clock clock) {
        this.primary = primary;
        this.parts = parts;
        this.discarded = discarded;
        this.receiver = receiver;
        this.uploads = uploads;
        this.config = config;
        this.clock = clock;
    }

    /** Begins an upload, and removes the user's oldest ones beyond {@link #MAX_OPEN}. */
    PartialUpload begin(UUID accountId, @Nullable UUID spaceId, String name, long length) {
        PartialUpload upload =
                new PartialUpload(Ids.next(), accountId, spaceId, name, length, null);
        primary.call(connection -> PartialUploadRows.add(connection, upload, clock.instant()));
        primary.call(connection ->
                        PartialUploadRows.findIncomplete(connection, accountId, MAX_OPEN))
                .forEach(this::remove);
        return upload;
    }

    Optional<PartialUpload> find(UUID id, UUID accountId) {
        return primary.call(connection -> PartialUploadRows.find(connection, id, accountId));
    }

    /** How many bytes of the upload are stored. */
    long offset(PartialUpload upload) {
        return upload.hash() == null ? parts.length(upload.id()) : upload.length();
    }

    /** Stores the next part as it arrives; a lost connection keeps the bytes received so far. */
    PartOutcome append(PartialUpload upload, long offset, InputStream body) {
        long stored = offset(upload);
        if (offset != stored) {
            return new Mismatch(stored);
        }
        long at = offset;
        try {
            long received;
            do {
                received = receive(upload, at, body);
                at += received;
            } while (received > 0);
        } finally {
            deleteLateParts(upload);
        }
        return at == upload.length() && !receiver.isAtEnd(body)
                ? new TooLong(upload.length())
                : new Continued(at);
    }

    /**
     * Discards parts that arrived after the upload ended. The service notices a lost connection
     * late, and the user may have finished the upload on another connection.
     */
    private void deleteLateParts(PartialUpload upload) {
        boolean isOpen =
                find(upload.id(), upload.accountId())
                        .filter(current -> current.hash() == null)
                        .isPresent();
        if (!isOpen) {
            discarded.add(upload.id());
        }
    }

    private long receive(PartialUpload upload, long at, InputStream body) {
        long maxBytes = Math.min(PART_SIZE, upload.length() - at);
        if (maxBytes == 0) {
            return 0;
        }
        try (TemporaryFile part = new TemporaryFile()) {
            try {
                return receiver.receive(body, part.path(), maxBytes);
            } finally {
                append(upload.id(), at, part.path());
            }
        }
    }

    private void append(UUID id, long at, Path part) {
        if (part.toFile().length() > 0) {
            parts.append(id, at, part);
        }
    }

    /** Joins all parts and stores the file. Safe to retry. */
    UploadOutcome complete(PartialUpload upload) {
        try (TemporaryFile whole = new TemporaryFile()) {
            long length = parts.join(upload.id(), whole.path());
            UploadOutcome outcome =
                    uploads.accept(
                            new ReceivedFile(
                                    upload.accountId(),
                                    upload.spaceId(),
                                    upload.name(),
                                    whole.path(),
                                    length));
            switch (outcome) {
                case UploadOutcome.Stored(var file) -> finish(upload.id(), file.key().hash());
                case UploadOutcome.Present(var file) -> finish(upload.id(), file.key().hash());
                case UploadOutcome.Refused _ -> {}
            }
            return outcome;
        }
    }

    private void finish(UUID id, String hash) {
        primary.call(connection -> PartialUploadRows.markComplete(connection, id, hash));
        discarded.add(id);
    }

    /** Removes a batch of expired uploads. Returns how many. */
    public int removeOld() {
        List<UUID> old =
                primary.call(connection ->
                        PartialUploadRows.findOlderThan(
                                connection, clock.instant().minus(config.continueWithin()), BATCH));
        old.forEach(this::remove);
        return old.size();
    }

    /** Removes all uploads of a user. Files from completed uploads stay. */
    public void removeAll(UUID accountId) {
        primary.call(connection -> PartialUploadRows.findIncomplete(connection, accountId, 0))
                .forEach(discarded::add);
        primary.call(connection -> PartialUploadRows.removeAll(connection, accountId));
    }

    /** Removes an upload with its parts. If it was completed, its file stays. */
    private void remove(UUID id) {
        primary.transact(connection -> {
            discarded.add(id);
            return PartialUploadRows.remove(connection, id);
        });
    }
}
