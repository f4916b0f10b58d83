package com.rechain.dao.perf.peer;

import com.rechain.dao.perf.cli.Programs;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** A Docker container with one service, on the host network and with production's limits. */
public final class Container implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final long POLL_NANOS = 5_000_000;

    private final String id;

    private Container(String id) {
        this.id = id;
    }

    /** Creates the container without starting it. */
    public static Container create(String image, Map<String, String> variables) throws IOException {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "docker",
                                "create",
                                "--network=host",
                                "--read-only",
                                "--cpus=2",
                                "--memory=512m"));
        words.addAll(List.of("--tmpfs", "/tmp:exec"));
        variables.forEach((name, value) -> words.addAll(List.of("-e", name + "=" + value)));
        words.add(image);
        return new Container(Programs.run(words.toArray()));
    }

    /** Starts it and returns the time until the service was ready. */
    public Duration startUntilReady(int managementPort) throws IOException {
        Programs.run("docker", "start", id);
        Instant started =
                Instant.parse(Programs.run("docker", "inspect", "-f", "{{.State.StartedAt}}", id));
        Instant limit = started.plus(LIMIT);
        while (!isReady(managementPort)) {
            if (Instant.now().isAfter(limit)) {
                throw new IOException(
                        "not ready: " + Programs.run("docker", "logs", "--tail", "20", id));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return Duration.between(started, Instant.now());
    }

    /** The unpacked size of an image. */
    public static long megabytes(String image) throws IOException {
        return Long.parseLong(Programs.run("docker", "image", "inspect", "-f", "{{.Size}}", image))
                / 1_000_000;
    }

    @Override
    public void close() throws IOException {
        Programs.run("docker", "rm", "-f", id);
    }

    private static boolean isReady(int managementPort) {
        URI address = URI.create("http://127.0.0.1:" + managementPort + "/q/health/ready");
        try {
            HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException _) {
            return false;
        }
    }
}
