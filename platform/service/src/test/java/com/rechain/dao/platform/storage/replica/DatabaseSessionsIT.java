package com.rechain.dao.platform.storage.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the session settings of new connections. */
@QuarkusTest
class DatabaseSessionsIT {
    @Inject AgroalDataSource primary;

    @Inject
    @DataSource("replica")
    AgroalDataSource replica;

    @ConfigProperty(name = "quarkus.datasource.jdbc.additional-jdbc-properties.socketTimeout")
    long driverGivesUpMillis;

    @ParameterizedTest
    @ValueSource(strings = {"innodb_lock_wait_timeout", "lock_wait_timeout"})
    void theServerStopsWaitingForALockBeforeTheDriverGivesUp(String variable) throws SQLException {
        assertThat(1_000 * number(primary, variable)).isLessThan(driverGivesUpMillis);
    }

    @Test
    void nothingIsWrittenThroughTheReplicasConnections() throws SQLException {
        assertThat(number(replica, "transaction_read_only")).isOne();
        assertThat(number(primary, "transaction_read_only")).isZero();
    }

    private static long number(AgroalDataSource database, String variable) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT @@session." + variable)) {
            row.next();
            return row.getLong(1);
        }
    }
}
