package com.rechain.dao.platform.storage.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.test.backing.SharedBacking;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the command that the migration jobs in the chart, the manifests and compose run. */
class ServiceMainIT {
    private static final String DATABASE = "migration_job";

    private final Database primary = SharedBacking.get().primary();
    private final Map<String, String> variables =
            Map.of(
                    "quarkus.init-and-exit", "true",
                    "DAO_DB_PRIMARY_URL",
                            "jdbc:mysql://%s/%s?sslMode=DISABLED"
                                    .formatted(primary.server().address(), DATABASE),
                    "DAO_DB_OWNER_USERNAME", primary.admin().name(),
                    "DAO_DB_OWNER_PASSWORD", primary.admin().password());

    @BeforeEach
    void configure() throws SQLException {
        execute("CREATE DATABASE " + DATABASE);
        variables.forEach(System::setProperty);
    }

    @AfterEach
    void tidyUp() throws SQLException {
        System.clearProperty("dao.migration.connect-retries");
        variables.keySet().forEach(System::clearProperty);
        execute("DROP DATABASE " + DATABASE);
    }

    @Test
    void migratesAndExitsOnEveryRun() throws SQLException {
        ServiceMain.main();
        ServiceMain.main();

        assertThat(tables()).contains("note", "outbox", "flyway_schema_history");
    }

    @Test
    void failsIfItCannotSignIn() {
        System.setProperty("DAO_DB_OWNER_PASSWORD", "wrong");
        System.setProperty("dao.migration.connect-retries", "0");

        assertThatThrownBy(ServiceMain::main).isInstanceOf(FlywayException.class);
    }

    private List<String> tables() throws SQLException {
        List<String> names = new ArrayList<>();
        try (Connection connection = primary.connect(primary.admin(), DATABASE);
                Statement sql = connection.createStatement();
                ResultSet rows = sql.executeQuery("SHOW TABLES")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    private void execute(String statement) throws SQLException {
        try (Connection connection = primary.connect();
                Statement sql = connection.createStatement()) {
            sql.execute(statement);
        }
    }
}
