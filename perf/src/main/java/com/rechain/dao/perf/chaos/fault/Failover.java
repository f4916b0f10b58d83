package com.rechain.dao.perf.chaos.fault;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.launch.Await;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/** Loses the primary for good, and promotes the replica as docs/runbooks/primary-down.md says. */
final class Failover {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String REPLICA_CONFIRMS =
            "SELECT variable_value > 0 FROM information_schema.global_status WHERE variable_name = 'RPL_SEMI_SYNC_MASTER_YES_TX'";

    private Failover() {}

    /** Without it, the replica may lack acknowledged ballots. */
    static void replicateSemiSynchronously(Testbed testbed) {
        Testbed.execute(
                testbed.platform().backing().replica(),
                "STOP SLAVE",
                "SET GLOBAL rpl_semi_sync_slave_enabled = ON",
                "START SLAVE");
        Testbed.execute(
                testbed.primary(),
                "SET GLOBAL rpl_semi_sync_master_wait_point = AFTER_SYNC",
                "SET GLOBAL rpl_semi_sync_master_timeout = 3600000",
                "SET GLOBAL rpl_semi_sync_master_enabled = ON");
        if (!Await.until(LIMIT, () -> testbed.holds(REPLICA_CONFIRMS))) {
            throw new IllegalStateException("The replica does not confirm commits.");
        }
    }

    static void promote(Testbed testbed, Duration after) throws InterruptedException {
        Database replica = testbed.platform().backing().replica();
        testbed.primary().server().kill();
        Thread.sleep(after);
        if (!Await.until(LIMIT, () -> hasAppliedAll(replica))) {
            throw new IllegalStateException("The replica has not applied what it has received.");
        }
        Testbed.execute(replica, "STOP SLAVE", "RESET SLAVE ALL", "SET GLOBAL read_only = OFF");
        testbed.switchTo(replica);
    }

    private static boolean hasAppliedAll(Database replica) {
        try (Connection connection = replica.connect();
                Statement sql = connection.createStatement();
                ResultSet status = sql.executeQuery("SHOW SLAVE STATUS")) {
            return status.next()
                    && status.getString("Slave_SQL_Running_State")
                            .contains("has read all relay log");
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "Failed to read the replica's status: " + e.getMessage(), e);
        }
    }
}
