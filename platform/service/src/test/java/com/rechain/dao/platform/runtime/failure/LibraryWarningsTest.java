package com.rechain.dao.platform.runtime.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibraryWarningsTest {
    private static final String HIBERNATE = "org.hibernate.orm.jdbc.error";

    private long seconds;
    private final Map<String, Filter> filters =
            LibraryWarnings.filters(() -> Duration.ofSeconds(seconds).toNanos());

    @ParameterizedTest
    @CsvSource({
        "org.apache.kafka.clients.NetworkClient, Connection to node -1 could not be established",
        "org.apache.kafka.clients.NetworkClient, {user-events=UNKNOWN_TOPIC_OR_PARTITION}",
        "org.flywaydb.core.internal.jdbc.JdbcUtils, Connection error: Communications link failure",
        "io.agroal.pool, Datasource replica: Access denied for user",
        HIBERNATE + ", Communications link failure",
        HIBERNATE + ", Acquisition timeout while waiting for new connection",
        HIBERNATE + ", 'HHH000247: ErrorCode: 0, SQLState: null'"
    })
    void anOutageIsAWarningOnceItHasLastedLongerThanAStart(String logger, String message) {
        for (; seconds < 180; seconds += 10) {
            assertThat(level(logger, message)).isEqualTo("INFO");
        }
        assertThat(level(logger, message)).isEqualTo("WARNING");

        seconds += 60;

        assertThat(level(logger, message)).as("the next outage").isEqualTo("INFO");
    }

    @ParameterizedTest
    @CsvSource({
        "org.apache.kafka.clients.NetworkClient, {user-events=TOPIC_AUTHORIZATION_FAILED}",
        "org.flywaydb.core.internal.sqlscript.DefaultSqlScriptExecutor, DB: Data truncated",
        "io.agroal.pool, Datasource <default>: Access denied for user",
        HIBERNATE + ", Data too long for column"
    })
    void otherWarningsStay(String logger, String message) {
        assertThat(level(logger, message)).isEqualTo("WARNING");
    }

    @Test
    void anAddressThatIsTakenIsNotLogged() {
        assertThat(level(HIBERNATE, "Duplicate entry 'ada@example.org' for key")).isEqualTo("none");
    }

    private String level(String logger, String message) {
        LogRecord line = new LogRecord(Level.WARNING, message);
        return filters.get(logger).isLoggable(line) ? line.getLevel().getName() : "none";
    }
}
