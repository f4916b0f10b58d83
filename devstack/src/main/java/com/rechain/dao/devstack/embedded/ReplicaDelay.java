package com.rechain.dao.devstack.embedded;

import com.rechain.dao.devstack.backing.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** Delays a replica, for tests. */
public final class ReplicaDelay {
    private ReplicaDelay() {}

    /** Makes the replica apply changes {@code seconds} late; 0 ends the delay. */
    public static void set(Database replica, int seconds) throws SQLException {
        try (Connection connection = replica.connect();
                Statement sql = connection.createStatement()) {
            boolean isMariaDb =
                    connection.getMetaData().getDatabaseProductVersion().contains("MariaDB");
            String change =
                    isMariaDb
                            ? "CHANGE MASTER TO MASTER_DELAY = "
                            : "CHANGE REPLICATION SOURCE TO SOURCE_DELAY = ";
            sql.execute("STOP REPLICA");
            try {
                sql.execute(change + seconds);
            } finally {
                sql.execute("START REPLICA");
            }
        }
    }
}
