package com.rechain.dao.platform.background.schedule;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.platform.runtime.InstanceActivity;
import com.rechain.dao.platform.storage.replica.monitor.HeartbeatMonitor;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logmanager.ExtLogRecord;
import org.junit.jupiter.api.Test;

/** Scheduled work waits for the tables, and its failures are logged. */
@QuarkusTest
class ScheduledWorkIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    BackingServices backing;
    @Inject Scheduler scheduler;
    @Inject ScheduledWork work;
    @Inject InstanceActivity activity;
    @Inject HeartbeatMonitor monitor;

    @ConfigProperty(name = "quarkus.scheduler.start-mode")
    String startMode;

    @Test
    void aQuietInstanceWorksSeldomUntilARequestComes() {
        await().atMost(LIMIT).until(scheduler::isRunning);
        activity.recordUseAt(System.nanoTime() - Duration.ofHours(2).toNanos());
        try {
            await().atMost(LIMIT).until(() -> !scheduler.isRunning());
            int runs = FailingTask.RUNS.get();
            await().atMost(LIMIT).until(() -> FailingTask.RUNS.get() > runs);
            // The first reader after the pause may use the replica.
            await().atMost(LIMIT).until(() -> monitor.state().reachable());
            given().get("/internal/v1/sessions/ended");
            assertThat(activity.isQuiet()).isTrue();

            given().get("/api/v1/anything");

            assertThat(activity.isQuiet()).isFalse();
        } finally {
            activity.recordUse();
        }
        await().atMost(LIMIT).until(() -> scheduler.isRunning() && monitor.state().reachable());
    }

    @Test
    void itBeginsWhenTheTablesAreThere() throws SQLException {
        assertThat(startMode).isEqualTo("halted");
        await().atMost(LIMIT).until(scheduler::isRunning);
        scheduler.pause();
        change("RENAME TABLE heartbeat TO heartbeat_of_later");
        try {
            work.beginIfPossible();

            assertThat(scheduler.isRunning()).isFalse();
        } finally {
            change("RENAME TABLE heartbeat_of_later TO heartbeat");
        }

        work.beginIfPossible();

        assertThat(scheduler.isRunning()).isTrue();
    }

    @Test
    void anOutageIsAWarningAndABugIsAnError() {
        List<String> lines = new CopyOnWriteArrayList<>();
        Handler recorder =
                new StreamHandler() {
                    @Override
                    public void publish(LogRecord line) {
                        String text = ExtLogRecord.wrap(line).getFormattedMessage();
                        if (text.contains("try the log")) {
                            lines.add(line.getLevel() + " " + text);
                        }
                    }
                };
        Logger.getLogger("").addHandler(recorder);
        try {
            FailingTask.FAILURES.add(new SQLException("Acquisition timeout"));
            FailingTask.FAILURES.add(new IllegalStateException("a bug"));
            await().atMost(LIMIT).until(() -> lines.size() >= 2);
        } finally {
            Logger.getLogger("").removeHandler(recorder);
        }

        assertThat(lines)
                .containsExactlyInAnyOrder(
                        "WARN Failed to try the log; will retry: java.sql.SQLException: Acquisition timeout",
                        "ERROR Failed to try the log; will retry");
    }

    static class FailingTask {
        static final AtomicInteger RUNS = new AtomicInteger();
        static final Queue<Exception> FAILURES = new ConcurrentLinkedQueue<>();

        @Scheduled(identity = "try the log", every = "1s")
        void run() throws Exception {
            RUNS.incrementAndGet();
            Exception failure = FAILURES.poll();
            if (failure != null) {
                throw failure;
            }
        }
    }

    private void change(String statement) throws SQLException {
        Database primary = backing.primary();
        try (Connection connection = primary.connect(primary.admin(), "voting");
                Statement sql = connection.createStatement()) {
            sql.execute(statement);
        }
    }
}
