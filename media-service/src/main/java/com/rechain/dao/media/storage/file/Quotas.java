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
 * Limits how much a person can upload on one day, and how much the files of a space take up. What
 * counts is the length of the received files.
 */
@ApplicationScoped
public class Quotas {
    private static final long MEGABYTE = 1_000_000;
    // With INSERT IGNORE, all who wait for a row would share a lock on it. Then each would wait for
    // the
    // others before it could change the row: a deadlock.
    private static final String ADD_PERSON =
            "INSERT INTO daily_usage (account_id, day, bytes) VALUES (?, ?, 0) ON DUPLICATE KEY UPDATE bytes = bytes";
    private static final String OF_PERSON =
            "SELECT IF(day = ?, bytes, 0) FROM daily_usage WHERE account_id = ?";
    private static final String SET_PERSON =
            "UPDATE daily_usage SET day = ?, bytes = ? WHERE account_id = ?";
    private static final String ADD_SPACE =
            "INSERT INTO space_usage (space_id, bytes) VALUES (?, 0) ON DUPLICATE KEY UPDATE bytes = bytes";
    private static final String OF_SPACE = "SELECT bytes FROM space_usage WHERE space_id = ?";
    private static final String CHANGE_SPACE =
            "UPDATE space_usage SET bytes = bytes + ? WHERE space_id = ?";
    private static final String LOCK = " FOR UPDATE";

    private final Primary primary;
    private final long mostPerDay;
    private final long mostPerSpace;
    private final Clock clock;

    Quotas(Primary primary, MediaConfig config, Clock clock) {
        this.primary = primary;
        mostPerDay = config.megabytesPerDay() * MEGABYTE;
        mostPerSpace = config.megabytesPerSpace() * MEGABYTE;
        this.clock = clock;
    }

    /** The limit that {@code bytes} more would exceed; empty if there is none. Changes nothing. */
    Optional<Problem> exceeded(
            Connection connection, UUID personId, @Nullable UUID spaceId, long bytes)
            throws SQLException {
        LocalDate today = LocalDate.now(clock);
        return exceeded(
                number(connection, Sql.of(OF_PERSON).with(today, personId)),
                spaceId == null ? 0 : number(connection, Sql.of(OF_SPACE).with(spaceId)),
                bytes);
    }

    /**
     * Locks what the person and the space have used, and adds {@code bytes} if no limit is
     * exceeded. Must be called in a transaction.
     */
    Optional<Problem> use(Connection connection, UUID personId, @Nullable UUID spaceId, long bytes)
            throws SQLException {
        LocalDate today = LocalDate.now(clock);
        long ofSpace = spaceId == null ? 0 : lock(connection, spaceId);
        Sql.of(ADD_PERSON).with(personId, today).update(connection);
        long ofPerson = number(connection, Sql.of(OF_PERSON).with(today, personId).add(LOCK));
        Optional<Problem> exceeded = exceeded(ofPerson, ofSpace, bytes);
        if (exceeded.isEmpty()) {
            Sql.of(SET_PERSON).with(today, ofPerson + bytes, personId).update(connection);
            if (spaceId != null) {
                Sql.of(CHANGE_SPACE).with(bytes, spaceId).update(connection);
            }
        }
        return exceeded;
    }

    /** Locks the usage of a space, which every change of its files does first. */
    long lock(Connection connection, UUID spaceId) throws SQLException {
        Sql.of(ADD_SPACE).with(spaceId).update(connection);
        return number(connection, Sql.of(OF_SPACE).with(spaceId).add(LOCK));
    }

    /**
     * Gives back what a removed file took up in its space. That of the person is not given back.
     */
    void free(Connection connection, UUID spaceId, long bytes) throws SQLException {
        Sql.of(CHANGE_SPACE).with(-bytes, spaceId).update(connection);
    }

    /** Deletes how much a person has uploaded today. */
    public void forget(UUID personId) {
        primary.call(connection ->
                Sql.of("DELETE FROM daily_usage WHERE account_id = ?")
                        .with(personId)
                        .update(connection));
    }

    private Optional<Problem> exceeded(long ofPerson, long ofSpace, long bytes) {
        if (ofPerson + bytes > mostPerDay) {
            return Optional.of(
                    MediaProblem.UPLOAD_QUOTA_REACHED.with(
                            "You can upload %d MB a day. Try again tomorrow, or send a smaller file."
                                    .formatted(mostPerDay / MEGABYTE)));
        }
        return ofSpace + bytes > mostPerSpace
                ? Optional.of(
                        MediaProblem.UPLOAD_QUOTA_REACHED.with(
                                "The files of a space can take up %d MB. Ask its admins to remove some."
                                        .formatted(mostPerSpace / MEGABYTE)))
                : Optional.empty();
    }

    private static long number(Connection connection, Sql query) throws SQLException {
        return query.first(connection, row -> row.getLong(1)).orElse(0L);
    }
}
