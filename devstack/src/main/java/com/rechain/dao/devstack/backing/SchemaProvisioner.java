package com.rechain.dao.devstack.backing;

import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.services.Schema;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;

/**
 * Creates the schema and the accounts of every service, on MariaDB and MySQL. Idempotent. The
 * replica gets both by replication.
 */
public final class SchemaProvisioner {
    private static final Duration REPLICATION_LIMIT = Duration.ofSeconds(30);

    private final Secrets secrets;

    public SchemaProvisioner(Secrets secrets) {
        this.secrets = secrets;
    }

    public void provision(Database primary) {
        try (Connection connection = primary.connect();
                Statement sql = connection.createStatement()) {
            for (Schema schema : Schema.values()) {
                create(schema, sql);
            }
        } catch (SQLException e) {
            throw new LaunchException("Failed to create the schemas: " + e.getMessage(), e);
        }
    }

    /** Waits until the accounts exist on the replica. */
    public void awaitReplication(Database replica) {
        if (!Await.until(
                REPLICATION_LIMIT,
                () -> Arrays.stream(Schema.values()).allMatch(s -> exists(s, replica)))) {
            throw new LaunchException(
                    "%s does not replicate its primary: %s"
                            .formatted(replica.server().name(), replicationError(replica)));
        }
    }

    private static String replicationError(Database replica) {
        try (Connection connection = replica.connect();
                Statement sql = connection.createStatement();
                ResultSet status = sql.executeQuery("SHOW REPLICA STATUS")) {
            if (!status.next()) {
                return "replication is not set up.";
            }
            String error = status.getString("Last_IO_Error") + status.getString("Last_SQL_Error");
            return error.isBlank() ? "it is still catching up." : error;
        } catch (SQLException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private boolean exists(Schema schema, Database replica) {
        return replica.accepts(SchemaRole.READ.accountIn(schema, secrets), schema.schemaName());
    }

    private void create(Schema schema, Statement sql) throws SQLException {
        sql.execute(
                "CREATE DATABASE IF NOT EXISTS %s CHARACTER SET utf8mb4"
                        .formatted(schema.schemaName()));
        for (SchemaRole role : SchemaRole.values()) {
            DatabaseAccount account = role.accountIn(schema, secrets);
            // DDL takes no parameters; a password in base64 contains no quotes.
            sql.execute(
                    "CREATE USER IF NOT EXISTS '%s'@'%%' IDENTIFIED BY '%s'"
                            .formatted(account.name(), account.password()));
            sql.execute(
                    "GRANT %s ON %s.* TO '%s'@'%%'"
                            .formatted(role.privileges(), schema.schemaName(), account.name()));
        }
    }
}
