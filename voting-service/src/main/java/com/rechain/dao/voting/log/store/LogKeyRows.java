package com.rechain.dao.voting.log.store;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.note.NoteKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Stores the public log's verification keys. None is removed, so old signatures stay checkable. */
public final class LogKeyRows {
    private static final String ADD =
            "INSERT IGNORE INTO log_key (lane, verifier_key, from_size, since) VALUES (0, ?, ?, UTC_TIMESTAMP(6))";
    private static final String ALL =
            "SELECT verifier_key, from_size, since FROM log_key WHERE lane = 0 ORDER BY since";

    private LogKeyRows() {}

    /** A key that signs or has signed. */
    public record PublishedKey(
            @Schema(description = "A verifier key of C2SP signed-note: name+id+key") String key,
            @Schema(description = "The number of entries when it was published") long fromSize,
            Instant since) {}

    /** Publishes a key, unless it is already published. */
    public static void add(Connection connection, NoteKey key, long size) throws SQLException {
        Sql.of(ADD, key.toString(), size).update(connection);
    }

    /** All published keys, oldest first. */
    public static List<PublishedKey> all(Connection connection) throws SQLException {
        return Sql.of(ALL)
                .list(
                        connection,
                        row ->
                                new PublishedKey(
                                        row.getString(1), row.getLong(2), Columns.instant(row, 3)));
    }
}
