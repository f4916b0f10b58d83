package com.rechain.dao.perf.observe;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.perf.measure.WarmUp;
import com.rechain.dao.perf.observe.source.DatabaseSources;
import com.rechain.dao.perf.observe.source.MetricSource;
import com.rechain.dao.perf.platform.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Reads all metric sources of a platform once a second, and a last time on close, and writes the
 * values to {@link Timeline#FILE}.
 */
public final class Observer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<MetricSource> sources = new CopyOnWriteArrayList<>();
    private final List<Connection> connections = new ArrayList<>();
    private final Writer file;
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("observer").daemon().factory());

    Observer(Writer file) {
        this.file = file;
    }

    /** Starts to observe the platform and this process, and writes into {@code folder}. */
    public static Observer start(Platform platform, Path folder) throws IOException, SQLException {
        Files.createDirectories(folder);
        Observer observer = new Observer(Files.newBufferedWriter(folder.resolve(Timeline.FILE)));
        observer.watch(platform);
        observer.watch("lab", ProcessHandle.current().pid());
        observer.observe();
        ScheduledFuture<?> _ =
                observer.clock.scheduleAtFixedRate(observer::observe, 1, 1, TimeUnit.SECONDS);
        return observer;
    }

    /** Observes the platform while {@code work} runs, and returns the observations. */
    public static ObservationWindow during(Platform platform, Path folder, WarmUp.Round<?> work)
            throws Exception {
        try (Observer _ = start(platform, folder)) {
            work.run();
        }
        return new ObservationWindow(Timeline.read(folder));
    }

    public void watch(String name, long pid) {
        watch(MetricSource.ofProcess(name, pid));
    }

    /** Reads all sources a last time and stops. */
    @Override
    public void close() throws IOException, SQLException {
        clock.close();
        observe();
        file.close();
        for (Connection connection : connections) {
            connection.close();
        }
    }

    void watch(MetricSource source) {
        sources.add(source);
    }

    private void watch(Platform platform) throws SQLException {
        sources.addAll(DatabaseSources.ofPrimary(closeLater(platform.primary())));
        Optional<Connection> replica = platform.replica();
        if (replica.isPresent()) {
            sources.addAll(DatabaseSources.ofReplica(closeLater(replica.get())));
        }
        sources.addAll(MetricSource.besidesDatabases(platform));
    }

    private Connection closeLater(Connection connection) {
        connections.add(connection);
        return connection;
    }

    synchronized void observe() {
        ObjectNode second = JsonNodeFactory.instance.objectNode();
        second.put("at", System.currentTimeMillis());
        for (MetricSource source : sources) {
            try {
                put(second, source, source.reading().read());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            } catch (IOException | RuntimeException e) {
                // Record the failure of a source, and go on with the others.
                second.withArray("/unseen").add(source.name() + ": " + e.getMessage());
            }
        }
        write(second);
    }

    private void write(ObjectNode second) {
        try {
            file.write(JSON.writeValueAsString(second) + "\n");
            file.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void put(ObjectNode second, MetricSource source, Map<String, Double> figures) {
        if (figures.isEmpty()) {
            return;
        }
        ObjectNode section =
                source.section().isEmpty() ? second : second.withObject("/" + source.section());
        ObjectNode node = section.putObject(source.name());
        figures.forEach((name, value) -> {
            if (value == Math.rint(value) && Math.abs(value) < Long.MAX_VALUE) {
                node.put(name, value.longValue());
            } else if (Double.isFinite(value)) {
                node.put(name, value);
            }
        });
    }
}
