package com.rechain.dao.test.backing.container;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.backing.RedisAdminClient;
import com.rechain.dao.devstack.backing.SchemaProvisioner;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.services.Schema;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;

/**
 * Deletes the tables, keys and topics that an earlier group of tests has left on shared servers.
 */
final class ServerReset {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private ServerReset() {}

    static void deleteData(BackingServices backing) {
        deleteTopics(backing);
        RedisAdminClient.send(backing.redis().port(), "FLUSHALL");
        for (Schema schema : Schema.values()) {
            backing.primary().execute("delete old data", "DROP DATABASE " + schema.schemaName());
        }
        new SchemaProvisioner(backing.secrets()).provision(backing.primary());
        String caughtUp =
                "SELECT GTID_SUBSET('%s', @@gtid_executed)"
                        .formatted(value(backing.primary(), "SELECT @@gtid_executed"));
        if (!Await.until(TIMEOUT, () -> value(backing.replica(), caughtUp).equals("1"))) {
            throw new LaunchException("The replica still has the data of earlier tests.");
        }
    }

    private static void deleteTopics(BackingServices backing) {
        try (Admin kafka = Admin.create(Map.of("bootstrap.servers", backing.kafka().address()))) {
            kafka.deleteTopics(topics(kafka))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            if (!Await.until(TIMEOUT, () -> topics(kafka).isEmpty())) {
                throw new LaunchException("Kafka still has the topics of earlier tests.");
            }
        }
    }

    private static Set<String> topics(Admin kafka) {
        return kafka.listTopics().names().toCompletionStage().toCompletableFuture().join();
    }

    private static String value(Database database, String query) {
        try (Connection connection = database.connect();
                Statement sql = connection.createStatement();
                ResultSet row = sql.executeQuery(query)) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            throw new LaunchException("Failed to run " + query, e);
        }
    }
}
