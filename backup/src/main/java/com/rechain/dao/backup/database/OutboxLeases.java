package com.rechain.dao.backup.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the leases and the rows of all outboxes: no event leaves one until this is closed. Requests
 * go on, and their events wait in the outboxes.
 */
public final class OutboxLeases implements AutoCloseable {
    // A batch that is being sent is waited for. It takes at most fifteen seconds, even if Kafka
    // hangs.
    private static final String SET_LOCK_TIMEOUT = "SET SESSION innodb_lock_wait_timeout = 30";
    private static final String LEASES = "SELECT id FROM outbox_lease ORDER BY id FOR UPDATE";

    // A relay that sends what it has just committed holds no lease, but deletes its rows
    // afterwards.
    private static final String ROWS =
            "SELECT sequence FROM outbox FORCE INDEX (PRIMARY) FOR UPDATE";

    private final List<Connection> holders = new ArrayList<>();

    private OutboxLeases() {}

    public static OutboxLeases take(List<SchemaAccess> schemas) throws SQLException {
        OutboxLeases leases = new OutboxLeases();
        boolean taken = false;
        try {
            // First all connections, because relaying stops with the first lease.
            for (SchemaAccess schema : schemas) {
                leases.holders.add(schema.connect());
            }
            for (Connection holder : leases.holders) {
                leases.lock(holder);
            }
            taken = true;
            return leases;
        } finally {
            if (!taken) {
                leases.close();
            }
        }
    }

    private void lock(Connection holder) throws SQLException {
        // Without locks on gaps, so that new events can be stored.
        holder.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        holder.setAutoCommit(false);
        try (Statement sql = holder.createStatement()) {
            sql.execute(SET_LOCK_TIMEOUT);
            for (String query : List.of(LEASES, ROWS)) {
                try (ResultSet rows = sql.executeQuery(query)) {
                    while (rows.next()) {
                        // Reading a row locks it.
                    }
                }
            }
        }
    }

    /** Lets the services send events again. */
    @Override
    public void close() throws SQLException {
        for (Connection holder : holders) {
            // Without a commit, the server rolls back.
            holder.close();
        }
        holders.clear();
    }
}
