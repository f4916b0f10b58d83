package com.rechain.dao.media.upload;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The SQL for the table {@code upload}: resumable uploads, which arrive in parts. */
final class PartialUploadRows {
    private static final String ADD =
            "INSERT INTO upload (id, account_id, space_id, name, length, created_at) VALUES (?, ?, ?, ?, ?, ?)";
    private static final String FIND =
            "SELECT id, account_id, space_id, name, length, hash FROM upload WHERE id = ? AND account_id = ?";
    private static final String SELECT_INCOMPLETE =
            "SELECT id FROM upload WHERE account_id = ? AND hash IS NULL ORDER BY id DESC LIMIT 1000 OFFSET ?";
    private static final String SELECT_OLDER =
            "SELECT id FROM upload WHERE created_at < ? ORDER BY created_at LIMIT ?";

    private PartialUploadRows() {}

    static int add(Connection connection, PartialUpload upload, Instant now) throws SQLException {
        return Sql.of(ADD, upload.id(), upload.accountId(), upload.spaceId(), upload.name())
                .with(upload.length(), now)
                .update(connection);
    }

    static Optional<PartialUpload> find(Connection connection, UUID id, UUID accountId)
            throws SQLException {
        return Sql.of(FIND, id, accountId)
                .first(
                        connection,
                        row ->
                                new PartialUpload(
                                        Columns.id(row, "id"),
                                        Columns.id(row, "account_id"),
                                        Columns.idOrNull(row, "space_id"),
                                        row.getString("name"),
                                        row.getLong("length"),
                                        row.getString("hash")));
    }

    /** The incomplete uploads of a person, without the newest {@code kept} ones. */
    static List<UUID> findIncomplete(Connection connection, UUID accountId, int kept)
            throws SQLException {
        return Sql.of(SELECT_INCOMPLETE, accountId, kept).ids(connection);
    }

    static List<UUID> findOlderThan(Connection connection, Instant before, int max)
            throws SQLException {
        return Sql.of(SELECT_OLDER, before, max).ids(connection);
    }

    static int markComplete(Connection connection, UUID id, String hash) throws SQLException {
        return Sql.of("UPDATE upload SET hash = ? WHERE id = ?", hash, id).update(connection);
    }

    static int removeAll(Connection connection, UUID accountId) throws SQLException {
        return Sql.of("DELETE FROM upload WHERE account_id = ?", accountId).update(connection);
    }

    static int remove(Connection connection, UUID id) throws SQLException {
        return Sql.of("DELETE FROM upload WHERE id = ?", id).update(connection);
    }
}
