package com.rechain.dao.platform.background.schedule;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Checks with one SQL statement which scheduled tasks of a service are due. Tasks that run in the
 * same second share the result. Also repeats the steps of a task until it is done or the service
 * stops.
 */
@Singleton
public class DueWork {
    private static final Logger LOG = Logger.getLogger(DueWork.class);
    private static final long RESULT_REUSE_NANOS = Duration.ofMillis(400).toNanos();

    private final Primary primary;
    private final Clock clock;
    private final SortedMap<String, Function<Instant, List<Sql>>> tasks = new TreeMap<>();
    private Set<String> idle = Set.of();
    private long probedAt = System.nanoTime();
    private volatile boolean stopping;

    DueWork(Primary primary, Clock clock) {
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * Registers a task.
     *
     * @param queries gives the queries for an instant; the task is due if any finds a row. They
     *     must take no locks and use an index
     * @return a check whether the task is due; true if that is unknown
     */
    public synchronized BooleanSupplier watch(String task, Function<Instant, List<Sql>> queries) {
        tasks.put(task, queries);
        return () -> isDue(task);
    }

    /**
     * Repeats a step until nothing is left to do or the service stops. An exception ends the loop
     * and reaches the caller.
     *
     * @param step does a part of the work, and returns whether more may be left
     */
    public void drain(BooleanSupplier step) {
        boolean more = true;
        while (more && !stopping) {
            more = step.getAsBoolean();
        }
    }

    /** Whether the service is stopping, so that a task must claim no new work. */
    public boolean isStopping() {
        return stopping;
    }

    void stop(@Observes ShutdownEvent event) {
        stopping = true;
    }

    private synchronized boolean isDue(String task) {
        if (System.nanoTime() - probedAt > RESULT_REUSE_NANOS) {
            idle = probe();
            probedAt = System.nanoTime();
        }
        return !idle.contains(task);
    }

    private Set<String> probe() {
        Instant now = clock.instant();
        List<String> names = new ArrayList<>();
        List<Sql> columns = new ArrayList<>();
        tasks.forEach((task, queries) -> {
            for (Sql query : queries.apply(now)) {
                names.add(task);
                columns.add(Sql.of("EXISTS (").add(query).add(") AS due_" + names.size()));
            }
        });
        Sql probe = Sql.of("SELECT ").add(Sql.joined(columns, ", "));
        try {
            return probe.first(primary, row -> idleTasks(row, names)).orElseThrow();
        } catch (IllegalStateException e) {
            // Treat all tasks as due. Each then fails and logs its own error.
            LOG.debugf("Failed to look for due work: %s", e.getCause());
            return Set.of();
        }
    }

    private static Set<String> idleTasks(ResultSet row, List<String> names) throws SQLException {
        Set<String> idle = new HashSet<>(names);
        for (int i = 0; i < names.size(); i++) {
            if (row.getBoolean(i + 1)) {
                idle.remove(names.get(i));
            }
        }
        return idle;
    }
}
