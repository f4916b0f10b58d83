package com.rechain.dao.devstack.embedded;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.backing.DatabaseAccount;
import com.rechain.dao.devstack.backing.Secrets;

/**
 * Sets up replication with global transaction ids. The replica stores its position with its data,
 * so it resumes after a restart, a crash or a repeated setup.
 */
final class MariaDbReplication {
    private static final String ACCOUNT = "replicator";

    private final DatabaseAccount account;

    MariaDbReplication(Secrets secrets) {
        this.account = new DatabaseAccount(ACCOUNT, secrets.value("db." + ACCOUNT));
    }

    void createReplicationAccount(Database primary) {
        primary.execute(
                "set up replication",
                "CREATE USER IF NOT EXISTS '%s'@'%%' IDENTIFIED BY '%s'"
                        .formatted(account.name(), account.password()),
                "GRANT REPLICATION SLAVE ON *.* TO '%s'@'%%'".formatted(account.name()));
    }

    void startReplication(Database primary, Database replica) {
        replica.execute(
                "set up replication",
                "STOP SLAVE",
                """
                CHANGE MASTER TO MASTER_HOST='127.0.0.1', MASTER_PORT=%d, MASTER_USER='%s', MASTER_PASSWORD='%s',
                MASTER_USE_GTID=slave_pos, MASTER_SSL=0, MASTER_SSL_VERIFY_SERVER_CERT=0, MASTER_CONNECT_RETRY=1, MASTER_HEARTBEAT_PERIOD=1
                """
                        .formatted(primary.server().port(), account.name(), account.password()),
                "START SLAVE");
    }
}
