package com.rechain.dao.media.storage.file;

import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The SQL for the table {@code file}: the metadata of uploaded files. */
final class FileRows {
    private static final String SELECT =
            """
            SELECT id, hash, space_id, uploader_id, name, content_type, bytes, width, height, colour, state, created_at
            FROM file\
            """;
    private static final String ADD =
            """
            INSERT IGNORE INTO file (id, hash, space_id, uploader_id, name, content_type, bytes, width, height, colour,
                state, created_at, check_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)\
            """;
    // Resets the usage check of a re-uploaded file, which is likely to be used soon.
    private static final String RENEW_RETENTION =
            """
            UPDATE file SET check_at = ?, unused_since = NULL, shared_until = IF(uploader_id <=> ?, shared_until, ?)
            WHERE hash = ? AND state <> 'REMOVED'\
            """;
    private static final String SHARED_UNTIL =
            "SELECT shared_until FROM file WHERE id = ? FOR UPDATE";

    private static final String REMOVE = "DELETE FROM file WHERE id = ? AND state <> 'REMOVED'";
    private static final String BAN =
            """
            UPDATE file SET state = 'REMOVED', name = '', check_at = NULL, unused_since = NULL
            WHERE id = ? AND state <> 'REMOVED'\
            """;

    // Sets unused_since, so that a closed account's unused files are deleted at the first check
    // instead of the second, unless another user has uploaded them too.
    private static final String ANONYMIZE_UPLOADER =
            """
            UPDATE file SET uploader_id = NULL, name = IF(width IS NULL, name, ''),
                unused_since = IF(state = 'REMOVED' OR shared_until > ?, unused_since, ?),
                check_at = IF(state = 'REMOVED' OR shared_until > ?, check_at, ?)
            WHERE uploader_id = ?\
            """;

    private FileRows() {}

    static Optional<MediaFile> find(Connection connection, String hash) throws SQLException {
        return Sql.of(SELECT).where("hash = ?", hash).first(connection, FileRows::read);
    }

    static Optional<MediaFile> find(Connection connection, UUID id) throws SQLException {
        return Sql.of(SELECT).where("id = ?", id).first(connection, FileRows::read);
    }

    static List<MediaFile> find(Connection connection, Collection<String> hashes)
            throws SQLException {
        return hashes.isEmpty()
                ? List.of()
                : Sql.of(SELECT)
                        .add(" WHERE hash IN ")
                        .inList(hashes)
                        .list(connection, FileRows::read);
    }

    /**
     * Adds a file. Returns false if there is one with the same hash.
     *
     * @param checkAt when to check whether other services use the file
     */
    static boolean add(Connection connection, MediaFile file, Instant checkAt) throws SQLException {
        FileKey.Picture picture = file.key().picture();
        return Sql.of(ADD, file.id(), file.key().hash(), file.spaceId(), file.uploaderId())
                        .with(file.name(), file.contentType(), file.bytes())
                        .with(
                                picture == null ? null : picture.width(),
                                picture == null ? null : picture.height(),
                                picture == null ? null : picture.colour())
                        .with(file.state(), file.createdAt(), checkAt)
                        .update(connection)
                > 0;
    }

    /**
     * Keeps a file at least until {@code checkAt}. Returns false if it is deleted or banned.
     *
     * @param sharedUntil if the sender is not the original uploader, the time until which that
     *     uploader cannot delete the file
     */
    static boolean renewRetention(
            Connection connection, String hash, UUID senderId, Instant checkAt, Instant sharedUntil)
            throws SQLException {
        return Sql.of(RENEW_RETENTION, checkAt, senderId, sharedUntil, hash).update(connection) > 0;
    }

    /** Locks a file's row; returns whether another user's recent upload protects it. */
    static boolean lockAndCheckShared(Connection connection, UUID id, Instant now)
            throws SQLException {
        return Sql.of(SHARED_UNTIL, id)
                .first(
                        connection,
                        row -> {
                            Instant until = Columns.instantOrNull(row, 1);
                            return until != null && until.isAfter(now);
                        })
                .orElse(false);
    }

    /** Deletes a file, unless a moderator has removed it. */
    static boolean remove(Connection connection, UUID id) throws SQLException {
        return Sql.of(REMOVE, id).update(connection) > 0;
    }

    /** Marks a file as removed by a moderator. */
    static boolean ban(Connection connection, UUID id) throws SQLException {
        return Sql.of(BAN, id).update(connection) > 0;
    }

    /** A user's profile pictures, except those removed by a moderator. */
    static List<MediaFile> findProfilePictures(Connection connection, UUID personId)
            throws SQLException {
        return Sql.of(SELECT)
                .where("uploader_id = ?", personId)
                .where("space_id IS NULL")
                .where("state <> ?", FileState.REMOVED)
                .list(connection, FileRows::read);
    }

    /** Removes a user's id from their files, and schedules the check for unused ones. */
    static int anonymizeUploader(Connection connection, UUID personId, Instant now)
            throws SQLException {
        return Sql.of(ANONYMIZE_UPLOADER, now, now, now, now, personId).update(connection);
    }

    static int changeState(
            Connection connection,
            UUID spaceId,
            Collection<String> hashes,
            FileState from,
            FileState to)
            throws SQLException {
        return hashes.isEmpty()
                ? 0
                : Sql.of("UPDATE file SET state = ? WHERE space_id = ? AND state = ? AND hash IN ")
                        .with(to, spaceId, from)
                        .inList(hashes)
                        .update(connection);
    }

    private static MediaFile read(ResultSet row) throws SQLException {
        return new MediaFile(
                Columns.id(row, "id"),
                key(row),
                Columns.idOrNull(row, "space_id"),
                Columns.idOrNull(row, "uploader_id"),
                row.getString("name"),
                row.getString("content_type"),
                row.getLong("bytes"),
                FileState.valueOf(row.getString("state")),
                Columns.instant(row, "created_at"));
    }

    static FileKey key(ResultSet row) throws SQLException {
        String colour = row.getString("colour");
        return new FileKey(
                row.getString("hash"),
                colour == null
                        ? null
                        : new FileKey.Picture(row.getInt("width"), row.getInt("height"), colour));
    }
}
