package com.rechain.dao.perf.fault;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.embedded.ReplicaDelay;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.platform.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/** Injects faults into the database servers, mostly with SQL statements. */
public final class DatabaseFaults {
    private static final String INDEX =
            "SELECT index_name FROM information_schema.statistics WHERE table_schema = 'voting' AND"
                    + " table_name = 'ballot' AND column_name = 'voter_id' AND seq_in_index = 1";
    private static final String COLUMNS =
            "SELECT GROUP_CONCAT(column_name ORDER BY seq_in_index) FROM"
                    + " information_schema.statistics WHERE table_schema = 'voting' AND table_name ="
                    + " 'ballot' AND index_name = '%s'";
    private static final String LOCK =
            "SELECT ballots FROM voting.tally_counter WHERE proposal_id = ? FOR UPDATE";
    private static final long HELD_NANOS = Duration.ofMillis(60).toNanos();
    private static final int SECONDS_BEHIND = 6;
    private static final Duration FALLS_BEHIND = Duration.ofSeconds(30);
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String REPLICA_CONFIRMS =
            "SELECT variable_value > 0 FROM information_schema.global_status WHERE variable_name = 'RPL_SEMI_SYNC_MASTER_YES_TX'";

    private DatabaseFaults() {}

    /** Drops the index that "my ballots" uses. */
    public static AutoCloseable dropIndex(Database primary) {
        Sql sql = Sql.on(primary);
        String index = sql.queryStrings(INDEX).getFirst();
        String columns = sql.queryStrings(COLUMNS.formatted(index)).getFirst();
        sql.execute("ALTER TABLE voting.ballot DROP INDEX " + index);
        return () ->
                sql.execute(
                        "ALTER TABLE voting.ballot ADD INDEX %s (%s)".formatted(index, columns));
    }

    public static AutoCloseable stopReplication(Database replica) {
        Sql.on(replica).execute("STOP SLAVE SQL_THREAD");
        return () -> Sql.on(replica).execute("START SLAVE SQL_THREAD");
    }

    public static AutoCloseable delayReplication(Database replica) throws SQLException {
        ReplicaDelay.set(replica, SECONDS_BEHIND);
        awaitStatus(
                replica,
                FALLS_BEHIND,
                row -> row.getInt("Seconds_Behind_Master") >= SECONDS_BEHIND - 1);
        return () -> {
            ReplicaDelay.set(replica, 0);
            awaitStatus(replica, FALLS_BEHIND, row -> row.getInt("Seconds_Behind_Master") == 0);
        };
    }

    /** Repeatedly locks the tally counters of these proposals for 60 ms. */
    public static AutoCloseable lockCounters(Database primary, List<UUID> proposals)
            throws SQLException {
        Connection connection = primary.connect();
        connection.setAutoCommit(false);
        Thread holder =
                Thread.ofVirtual()
                        .start(() -> {
                            while (!Thread.currentThread().isInterrupted()) {
                                hold(connection, proposals);
                            }
                        });
        return () -> {
            holder.interrupt();
            holder.join();
            connection.close();
        };
    }

    /** Prepares for {@link #losePrimary}. Without it, the replica may lack acknowledged ballots. */
    public static void replicateSemiSynchronously(Database primary, Database replica) {
        Sql.on(replica)
                .execute(
                        "STOP SLAVE", "SET GLOBAL rpl_semi_sync_slave_enabled = ON", "START SLAVE");
        Sql.on(primary)
                .execute(
                        "SET GLOBAL rpl_semi_sync_master_wait_point = AFTER_SYNC",
                        "SET GLOBAL rpl_semi_sync_master_timeout = 3600000",
                        "SET GLOBAL rpl_semi_sync_master_enabled = ON");
        if (!Await.until(LIMIT, () -> Sql.on(primary).queryLong(REPLICA_CONFIRMS) == 1)) {
            throw new IllegalStateException("The replica does not confirm commits.");
        }
    }

    /**
     * Kills the primary permanently. Closing the result promotes the replica, as in
     * docs/runbooks/primary-down.md.
     */
    public static AutoCloseable losePrimary(Database primary, Database replica) {
        primary.server().kill();
        Sql.RowMapper<Boolean> hasAppliedAll =
                row -> row.getString("Slave_SQL_Running_State").contains("has read all relay log");
        return () -> {
            if (!awaitStatus(replica, LIMIT, hasAppliedAll)) {
                throw new IllegalStateException(
                        "The replica has not applied what it has received.");
            }
            Sql.on(replica).execute("STOP SLAVE", "RESET SLAVE ALL", "SET GLOBAL read_only = OFF");
        };
    }

    private static boolean awaitStatus(
            Database replica, Duration limit, Sql.RowMapper<Boolean> test) {
        return Await.until(
                limit, () -> Sql.on(replica).list("SHOW SLAVE STATUS", test).contains(true));
    }

    private static void hold(Connection connection, List<UUID> proposals) {
        try {
            for (UUID proposal : proposals) {
                Sql.on(connection).queryLong(LOCK, proposal);
            }
            LockSupport.parkNanos(HELD_NANOS);
            connection.commit();
        } catch (SQLException | Sql.Failure _) {
            // The server ended a deadlock by rolling this transaction back. Start the next one.
        }
        LockSupport.parkNanos(HELD_NANOS);
    }
}
