package com.rechain.dao.platform.runtime.failure;

import com.rechain.dao.platform.telemetry.OutageLog;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lowers those warnings of libraries to INFO that are no fault: some expected messages, and
 * failures to reach a server until they have lasted for {@link OutageLog#START_TIME}. All other
 * warnings stay.
 */
@Singleton
public class LibraryWarnings {
    /**
     * Libraries retry within seconds and log no success, so an outage is over after this silence.
     */
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private static final String NO_DATABASE = "Communications link failure|08S01";

    /** Holds the loggers, which would lose their filters if they were garbage-collected. */
    private static final Map<Logger, Filter> FILTERS =
            filters(System::nanoTime).entrySet().stream()
                    .collect(
                            Collectors.toMap(
                                    entry -> Logger.getLogger(entry.getKey()),
                                    Map.Entry::getValue));

    LibraryWarnings() {}

    /** Runs before the migration and the Kafka consumers. */
    void start(@Observes @Priority(0) StartupEvent event) {
        install();
    }

    public static void install() {
        FILTERS.forEach(Logger::setFilter);
    }

    /** The filters by the names of their loggers. */
    static Map<String, Filter> filters(LongSupplier clock) {
        // The first connection of a JVM can take longer than the pool waits. That has no error
        // code.
        Filter hibernate =
                outage(NO_DATABASE + "|cquisition timeout|\\b0, (SQLState: )?null", clock);
        Pattern duplicateKey = Pattern.compile("Duplicate entry|\\b1062\\b");
        return Map.of(
                // Migrations of the platform have lower numbers than those of a service.
                "org.flywaydb.core.internal.command.DbMigrate",
                expected("outOfOrder mode is active"),
                // The integration tests run all migrations on this version.
                "org.flywaydb.core.internal.database.base.Database",
                expected("Using MySQL 9\\.7 which is newer"),
                // MySQL reports each row that INSERT IGNORE skips.
                "org.flywaydb.core.internal.sqlscript.DefaultSqlScriptExecutor",
                expected("DB: Duplicate entry"),
                "org.flywaydb.core.internal.jdbc.JdbcUtils",
                outage(NO_DATABASE, clock),
                // A new replica refuses connections until it has copied the accounts.
                "io.agroal.pool",
                outage(NO_DATABASE + "|replica.*(Access denied|Unknown database)", clock),
                // A handle or address that is taken is the caller's mistake, and must not be
                // logged.
                "org.hibernate.orm.jdbc.error",
                line -> !isWarning(line, duplicateKey) && hibernate.isLoggable(line),
                // The broker creates a topic when it is first asked for it.
                "org.apache.kafka.clients.NetworkClient",
                outage(
                        "could not be established|Bootstrap broker|Error connecting|UNKNOWN_TOPIC|LEADER_NOT_AVAILABLE",
                        clock),
                "org.apache.kafka.clients.producer.internals.Sender",
                outage("NOT_LEADER_OR_FOLLOWER|NotLeaderOrFollower", clock));
    }

    private static Filter expected(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return line -> {
            if (isWarning(line, pattern)) {
                line.setLevel(Level.INFO);
            }
            return true;
        };
    }

    private static Filter outage(String regex, LongSupplier clock) {
        return new OutageFilter(Pattern.compile(regex), clock);
    }

    private static boolean isWarning(LogRecord line, Pattern pattern) {
        return line.getLevel().intValue() == Level.WARNING.intValue()
                && pattern.matcher(line.getMessage() + Arrays.toString(line.getParameters()))
                        .find();
    }

    private static final class OutageFilter implements Filter {
        private final Pattern pattern;
        private final LongSupplier clock;
        private long firstNanos;
        private long lastNanos;

        OutageFilter(Pattern pattern, LongSupplier clock) {
            this.pattern = pattern;
            this.clock = clock;
            lastNanos = clock.getAsLong() - SILENCE.toNanos();
        }

        @Override
        public boolean isLoggable(LogRecord line) {
            if (isWarning(line, pattern) && recordFailure() < OutageLog.START_TIME.toNanos()) {
                line.setLevel(Level.INFO);
            }
            return true;
        }

        /** Returns how long the outage has lasted, in nanoseconds. */
        private synchronized long recordFailure() {
            long now = clock.getAsLong();
            if (now - lastNanos >= SILENCE.toNanos()) {
                firstNanos = now;
            }
            lastNanos = now;
            return now - firstNanos;
        }
    }
}
