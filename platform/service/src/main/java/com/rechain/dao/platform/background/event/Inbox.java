package com.rechain.dao.platform.background.event;

import com.rechain.dao.platform.storage.sql.Sql;
import io.agroal.api.AgroalDataSource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;

/** Records which events have been applied, in the same transactions that apply them. */
@ApplicationScoped
public class Inbox {
    // INSERT IGNORE is safe here: a duplicate key is the only possible error.
    private static final String INSERT =
            "INSERT IGNORE INTO inbox (aggregate_id, consumer, event_id, seen_at) VALUES (?, ?, ?, ?)";

    private final AgroalDataSource primary;
    private final Clock clock;

    Inbox(AgroalDataSource primary, Clock clock) {
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * Records that {@code consumer} has seen {@code event}. Returns true only the first time,
     * provided that the transaction commits.
     */
    @Transactional(Transactional.TxType.MANDATORY)
    public boolean markSeenIfNew(String consumer, Event event) {
        try (Connection connection = primary.getConnection()) {
            Sql insert = Sql.of(INSERT, event.aggregateId(), consumer, event.id(), clock.instant());
            return insert.update(connection) == 1;
        } catch (SQLException e) {
            throw new IllegalStateException("Failed to write to the inbox", e);
        }
    }
}
