package com.rechain.dao.backup.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Pauses the sending of events to Kafka until {@link #close}, by locking the leases and rows of all
 * outbox tables. The services keep serving requests; new events wait in the outboxes.
 */
public final class OutboxLeases implements AutoCloseable {
    // Waits for a batch that is being sent, which takes at most 15 seconds if Kafka hangs.
    private static final String SET_LOCK_TIMEOUT = "SET SESSION innodb_lock_wait_timeout = 30";
    private static final String LOCK_LEASES = "SELECT id FROM outbox_lease ORDER BY id FOR UPDATE";

    // Rows are locked too: a relay that sends right after a commit takes no lease, but deletes its
    // rows afterwards.
    private static final String LOCK_ROWS =
            "SELECT sequence FROM outbox FORCE INDEX (PRIMARY) FOR UPDATE";

    private final List<Connection> connections = new ArrayList<>();

    private OutboxLeases() {}

    public static OutboxLeases take(List<SchemaAccess> schemas) throws SQLException {
        OutboxLeases leases = new OutboxLeases();
        boolean taken = false;
        try {
            // Open all connections first, because relaying stops as soon as one lease is locked.
            for (SchemaAccess schema : schemas) {
                leases.connections.add(schema.connect());
            }
            for (Connection connection : leases.connections) {
                leases.lock(connection);
            }
            taken = true;
            return leases;
        } finally {
            if (!taken) {
                leases.close();
            }
        }
    }

    private void lock(Connection connection) throws SQLException {
        // READ COMMITTED takes no gap locks, so the services can still insert events.
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        connection.setAutoCommit(false);
        try (Statement sql = connection.createStatement()) {
            sql.execute(SET_LOCK_TIMEOUT);
            for (String query : List.of(LOCK_LEASES, LOCK_ROWS)) {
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
        for (Connection connection : connections) {
            // Without a commit, the server rolls back.
            connection.close();
        }
        connections.clear();
    }
}
