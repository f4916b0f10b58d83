package com.rechain.dao.media.storage.file;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.media.MediaProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Limits the bytes that a user can upload per day, and the total size of a space's files. Sizes are
 * those of the files as uploaded.
 */
@ApplicationScoped
public class StorageQuotas {
    private static final long MEGABYTE = 1_000_000;
    // Not INSERT IGNORE: concurrent transactions would each take a shared lock on the row, and
    // deadlock when they update it.
    private static final String ADD_PERSON =
            "INSERT INTO daily_usage (account_id, day, bytes) VALUES (?, ?, 0) ON DUPLICATE KEY UPDATE bytes = bytes";
    private static final String SELECT_PERSON_USAGE =
            "SELECT IF(day = ?, bytes, 0) FROM daily_usage WHERE account_id = ?";
    private static final String SET_PERSON =
            "UPDATE daily_usage SET day = ?, bytes = ? WHERE account_id = ?";
    private static final String ADD_SPACE =
            "INSERT INTO space_usage (space_id, bytes) VALUES (?, 0) ON DUPLICATE KEY UPDATE bytes = bytes";
    private static final String SELECT_SPACE_USAGE =
            "SELECT bytes FROM space_usage WHERE space_id = ?";
    private static final String CHANGE_SPACE =
            "UPDATE space_usage SET bytes = bytes + ? WHERE space_id = ?";
    private static final String LOCK = " FOR UPDATE";

    private final Primary primary;
    private final long maxBytesPerDay;
    private final long maxBytesPerSpace;
    private final Clock clock;

    StorageQuotas(Primary primary, MediaConfig config, Clock clock) {
        this.primary = primary;
        maxBytesPerDay = config.megabytesPerDay() * MEGABYTE;
        maxBytesPerSpace = config.megabytesPerSpace() * MEGABYTE;
        this.clock = clock;
    }

    /** The problem if {@code bytes} more would exceed a quota, else empty. Changes nothing. */
    Optional<Problem> exceeded(
            Connection connection, UUID personId, @Nullable UUID spaceId, long bytes)
            throws SQLException {
        LocalDate today = LocalDate.now(clock);
        return exceeded(
                queryBytes(connection, Sql.of(SELECT_PERSON_USAGE, today, personId)),
                spaceId == null ? 0 : queryBytes(connection, Sql.of(SELECT_SPACE_USAGE, spaceId)),
                bytes);
    }

    /**
     * Locks the usage rows of the user and the space, and adds {@code bytes}; or returns the
     * problem if that would exceed a quota. Must be called in a transaction.
     */
    Optional<Problem> tryCharge(
            Connection connection, UUID personId, @Nullable UUID spaceId, long bytes)
            throws SQLException {
        LocalDate today = LocalDate.now(clock);
        long spaceBytes = spaceId == null ? 0 : lock(connection, spaceId);
        Sql.of(ADD_PERSON, personId, today).update(connection);
        long userBytesToday =
                queryBytes(connection, Sql.of(SELECT_PERSON_USAGE, today, personId).add(LOCK));
        Optional<Problem> exceeded = exceeded(userBytesToday, spaceBytes, bytes);
        if (exceeded.isEmpty()) {
            Sql.of(SET_PERSON, today, userBytesToday + bytes, personId).update(connection);
            if (spaceId != null) {
                Sql.of(CHANGE_SPACE, bytes, spaceId).update(connection);
            }
        }
        return exceeded;
    }

    /** Locks a space's usage row and returns its bytes. Take this lock before any other. */
    long lock(Connection connection, UUID spaceId) throws SQLException {
        Sql.of(ADD_SPACE, spaceId).update(connection);
        return queryBytes(connection, Sql.of(SELECT_SPACE_USAGE, spaceId).add(LOCK));
    }

    /** Subtracts a removed file from its space's usage, but not from the user's daily usage. */
    void free(Connection connection, UUID spaceId, long bytes) throws SQLException {
        Sql.of(CHANGE_SPACE, -bytes, spaceId).update(connection);
    }

    /** Deletes a user's daily usage row. */
    public void deleteUsage(UUID personId) {
        Sql.of("DELETE FROM daily_usage WHERE account_id = ?", personId).update(primary);
    }

    private Optional<Problem> exceeded(long userBytesToday, long spaceBytes, long bytes) {
        if (userBytesToday + bytes > maxBytesPerDay) {
            return Optional.of(
                    MediaProblem.UPLOAD_QUOTA_REACHED.with(
                            "You can upload %d MB a day. Try again tomorrow, or send a smaller file."
                                    .formatted(maxBytesPerDay / MEGABYTE)));
        }
        return spaceBytes + bytes > maxBytesPerSpace
                ? Optional.of(
                        MediaProblem.UPLOAD_QUOTA_REACHED.with(
                                "The files of a space can take up %d MB. Ask its admins to remove some."
                                        .formatted(maxBytesPerSpace / MEGABYTE)))
                : Optional.empty();
    }

    private static long queryBytes(Connection connection, Sql query) throws SQLException {
        return query.first(connection, row -> row.getLong(1)).orElse(0L);
    }
}
