package com.rechain.dao.test.backing.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.backing.RedisAdminClient;
import com.rechain.dao.devstack.container.Docker;
import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.event.KafkaProbe;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(
        named = "dao.backing",
        matches = "containers",
        disabledReason = "needs Docker")
class SharedServersIT {
    private final BackingServices backing = SharedBacking.get();

    @Test
    void testcontainersHasStartedTheServersOfProduction() throws SQLException {
        for (Database database : List.of(backing.primary(), backing.replica())) {
            try (Connection connection = database.connect()) {
                assertThat(connection.getMetaData().getDatabaseProductVersion()).startsWith("9.");
            }
        }
        assertThat(redis("INFO", "server")).contains("redis_version:8.");
        assertThat(Docker.run("ps", "--filter=label=org.testcontainers", "--format={{.Ports}}"))
                .contains(
                        backing.primary().server().address(),
                        backing.replica().server().address(),
                        backing.redis().address(),
                        backing.kafka().address());
    }

    @Test
    void theNextGroupFindsNoTableKeyOrEventOfTheLastOne() throws SQLException {
        KafkaProbe kafka = new KafkaProbe(backing);
        UUID key = UUID.randomUUID();
        backing.primary()
                .execute("add a table", "CREATE TABLE media.leftover (id INT PRIMARY KEY)");
        redis("SET", "leftover", "1");
        kafka.send("leftover", UUID.randomUUID(), "old.v1", key, "old");

        ServerReset.deleteData(backing);

        try (Connection replica = backing.replica().connect();
                ResultSet tables =
                        replica.createStatement().executeQuery("SHOW TABLES FROM media")) {
            assertThat(tables.next()).isFalse();
        }
        assertThat(redis("EXISTS", "leftover")).isEqualTo("0");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", backing.kafka().address()))) {
            assertThat(admin.listTopics().names())
                    .succeedsWithin(Duration.ofMinutes(1))
                    .isEqualTo(Set.of());
        }
    }

    private String redis(String... command) {
        return RedisAdminClient.send(backing.redis().port(), command).getFirst();
    }
}
