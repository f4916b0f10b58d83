package com.rechain.dao.media.storage.file;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.media.storage.content.ContentDeletionQueue;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Adds, changes and removes the rows of files, and keeps quota usage up to date. */
@ApplicationScoped
public class FileCatalogue {
    private final Primary primary;
    private final StorageQuotas quotas;
    private final ContentDeletionQueue discarded;
    private final MediaConfig config;
    private final Clock clock;

    FileCatalogue(
            Primary primary,
            StorageQuotas quotas,
            ContentDeletionQueue discarded,
            MediaConfig config,
            Clock clock) {
        this.primary = primary;
        this.quotas = quotas;
        this.discarded = discarded;
        this.config = config;
        this.clock = clock;
    }

    /** The file with this hash, whatever its state. */
    public Optional<MediaFile> find(String hash) {
        return primary.call(connection -> FileRows.find(connection, hash));
    }

    /** The file with this id, whatever its state. */
    public Optional<MediaFile> find(UUID id) {
        return primary.call(connection -> FileRows.find(connection, id));
    }

    /** The existing files with these hashes, whatever their state. */
    public List<MediaFile> find(Collection<String> hashes) {
        return primary.call(connection -> FileRows.find(connection, hashes));
    }

    /** The problem if a file of this size would exceed a quota; empty if it fits. */
    public Optional<Problem> checkQuotas(UUID personId, @Nullable UUID spaceId, long bytes) {
        return primary.call(connection -> quotas.exceeded(connection, personId, spaceId, bytes));
    }

    /** Adds a file whose content is written. If it is not added, its content will be deleted. */
    public AddFileOutcome add(MediaFile file, UUID uploaderId) {
        return primary.transact(connection -> add(connection, file, uploaderId));
    }

    private AddFileOutcome add(Connection connection, MediaFile file, UUID uploaderId)
            throws SQLException {
        lock(connection, file);
        if (!FileRows.add(connection, file, nextCheck())) {
            renewRetention(connection, file.key().hash(), uploaderId);
            return new AddFileOutcome.Present(
                    FileRows.find(connection, file.key().hash()).orElseThrow());
        }
        Optional<Problem> exceeded =
                quotas.tryCharge(connection, uploaderId, file.spaceId(), file.bytes());
        if (exceeded.isPresent()) {
            FileRows.remove(connection, file.id());
            return new AddFileOutcome.Exceeded(exceeded.get());
        }
        discarded.cancelDeletion(file.id());
        return new AddFileOutcome.Added();
    }

    /**
     * Renews the retention of a file that was uploaded again. Returns false if the file has been
     * deleted meanwhile.
     */
    public boolean renewRetention(String hash, UUID newUploaderId) {
        return primary.call(connection -> renewRetention(connection, hash, newUploaderId));
    }

    private boolean renewRetention(Connection connection, String hash, UUID newUploaderId)
            throws SQLException {
        Instant checkAt = nextCheck();
        // Protects it for two usage checks, which is when an unused file is deleted.
        Instant sharedUntil = checkAt.plus(config.unused().pause());
        return FileRows.renewRetention(connection, hash, newUploaderId, checkAt, sharedUntil);
    }

    /**
     * Deletes an unused file at its uploader's request. Returns false and keeps it if another user
     * has uploaded it too and may be about to use it.
     */
    public boolean deleteForUploader(MediaFile file) {
        return primary.transact(connection -> {
            lock(connection, file);
            if (FileRows.lockAndCheckShared(connection, file.id(), clock.instant())) {
                return false;
            }
            delete(connection, file, () -> true);
            return true;
        });
    }

    /** A condition that is checked again once the locks for a change are held. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws SQLException;
    }

    /**
     * Deletes a file's row and content. Must be called in a transaction.
     *
     * @return false if {@code condition} does not hold, or the file is already deleted or banned
     */
    public boolean delete(Connection connection, MediaFile file, Condition condition)
            throws SQLException {
        lock(connection, file);
        return condition.holds()
                && FileRows.remove(connection, file.id())
                && discard(connection, file);
    }

    /**
     * Deletes a file's content and blocks it from being uploaded again. Must be called in a
     * transaction.
     *
     * @return false if the file does not exist or was already banned
     */
    public boolean ban(Connection connection, MediaFile file) throws SQLException {
        lock(connection, file);
        return FileRows.ban(connection, file.id()) && discard(connection, file);
    }

    /** Hides these files of a space from readers. Files of other spaces are ignored. */
    public void withhold(UUID spaceId, Collection<String> hashes) {
        changeState(spaceId, hashes, FileState.AVAILABLE, FileState.WITHHELD);
    }

    /** Makes withheld files available again. */
    public void release(UUID spaceId, Collection<String> hashes) {
        changeState(spaceId, hashes, FileState.WITHHELD, FileState.AVAILABLE);
    }

    /**
     * Deletes a user's profile pictures and removes the user's id from their other files. Those are
     * checked for use at once, unless another user has uploaded them too. Must be called in a
     * transaction.
     */
    public void anonymizeUploader(UUID personId) {
        primary.call(connection -> {
            for (MediaFile picture : FileRows.findProfilePictures(connection, personId)) {
                delete(connection, picture, () -> true);
            }
            return FileRows.anonymizeUploader(connection, personId, clock.instant());
        });
    }

    private void changeState(
            UUID spaceId, Collection<String> hashes, FileState from, FileState to) {
        primary.call(connection -> FileRows.changeState(connection, spaceId, hashes, from, to));
    }

    private void lock(Connection connection, MediaFile file) throws SQLException {
        UUID spaceId = file.spaceId();
        if (spaceId != null) {
            quotas.lock(connection, spaceId);
        }
    }

    private boolean discard(Connection connection, MediaFile file) throws SQLException {
        UUID spaceId = file.spaceId();
        if (spaceId != null) {
            quotas.free(connection, spaceId, file.bytes());
        }
        discarded.add(file.id());
        return true;
    }

    private Instant nextCheck() {
        return clock.instant().plus(config.unused().pause());
    }
}
