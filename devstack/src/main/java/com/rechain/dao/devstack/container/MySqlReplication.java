package com.rechain.dao.devstack.container;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.backing.DatabaseAccount;
import com.rechain.dao.devstack.backing.Secrets;

/**
 * Sets up replication between two new MySQL servers by global transaction ids. It continues by
 * itself after a restart.
 */
final class MySqlReplication {
    private static final String ACCOUNT = "replicator";
    // MySQL limits this password to 32 characters; 24 random bytes are enough.
    private static final int MAX_PASSWORD = 32;

    private final DatabaseAccount account;

    MySqlReplication(Secrets secrets) {
        this.account =
                new DatabaseAccount(
                        ACCOUNT, secrets.value("db." + ACCOUNT).substring(0, MAX_PASSWORD));
    }

    void connect(Database primary, Database replica) {
        primary.execute(
                "set up replication",
                // Changes from the installation of either server must not be replicated.
                "RESET BINARY LOGS AND GTIDS",
                "CREATE USER '%s'@'%%' IDENTIFIED BY '%s'"
                        .formatted(account.name(), account.password()),
                "GRANT REPLICATION SLAVE ON *.* TO '%s'@'%%'".formatted(account.name()));
        replica.execute(
                "set up replication",
                "RESET BINARY LOGS AND GTIDS",
                """
                CHANGE REPLICATION SOURCE TO SOURCE_HOST='%s', SOURCE_PORT=3306, SOURCE_USER='%s', SOURCE_PASSWORD='%s',
                SOURCE_AUTO_POSITION=1, GET_SOURCE_PUBLIC_KEY=1, SOURCE_CONNECT_RETRY=1, SOURCE_RETRY_COUNT=86400,
                SOURCE_HEARTBEAT_PERIOD=1
                """
                        .formatted(ContainerSpec.PRIMARY, account.name(), account.password()),
                "START REPLICA",
                "SET PERSIST super_read_only = ON");
    }
}
