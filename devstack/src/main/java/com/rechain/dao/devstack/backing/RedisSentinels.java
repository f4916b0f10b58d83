package com.rechain.dao.devstack.backing;

import com.rechain.dao.devstack.binaries.Binaries;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.devstack.port.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A Redis server with a replica, and three sentinels that promote the replica when the primary does
 * not respond for a second.
 */
public final class RedisSentinels implements AutoCloseable {
    /** The sentinels' name for the primary. */
    public static final String MASTER_NAME = "dao";

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final int SENTINELS = 3;

    private final ProcessServer primary;
    private final ProcessServer replica;
    private final List<ProcessServer> sentinels;

    /**
     * @param ports ports of the primary, the replica and the sentinels. Instances created with the
     *     same folder and ports control the same servers.
     */
    public RedisSentinels(Path state, Binaries binaries, List<Integer> ports) {
        Path program = binaries.redis();
        primary = Redis.server("redis-1", state, program, ports.get(0), List.of());
        replica =
                Redis.server(
                        "redis-2",
                        state,
                        program,
                        ports.get(1),
                        List.of("--replicaof", "127.0.0.1", ports.get(0).toString()));
        sentinels =
                IntStream.range(0, SENTINELS)
                        .mapToObj(i ->
                                sentinel(i + 1, state, program, ports.get(2 + i), ports.get(0)))
                        .toList();
    }

    /** Free ports, as many as the constructor needs. */
    public static List<Integer> freePorts() {
        return Arrays.stream(Ports.free(2 + SENTINELS)).boxed().toList();
    }

    /**
     * Starts all servers, and waits until every sentinel knows the replica and the other sentinels.
     */
    public void start() {
        all().forEach(ProcessServer::start);
        all().forEach(server -> server.awaitReady(START_TIMEOUT));
        if (!Await.until(
                START_TIMEOUT,
                () -> sentinels.stream().allMatch(RedisSentinels::knowsReplicaAndPeers))) {
            throw new LaunchException("The sentinels did not connect to each other.");
        }
    }

    /** The addresses of the sentinels, in the format of a client's configuration. */
    public String hosts() {
        return sentinels.stream()
                .map(sentinel -> "redis://" + sentinel.address())
                .collect(Collectors.joining(","));
    }

    public BackingServer primary() {
        return primary;
    }

    public BackingServer replica() {
        return replica;
    }

    /** The port of the server that the sentinels consider the primary. */
    public int masterPort() {
        List<String> address =
                RedisAdminClient.send(
                        sentinels.getFirst().port(),
                        "SENTINEL",
                        "get-master-addr-by-name",
                        MASTER_NAME);
        return Integer.parseInt(address.get(1));
    }

    @Override
    public void close() {
        Parallel.forEach(all().toList(), ProcessServer::kill);
    }

    private Stream<ProcessServer> all() {
        return Stream.concat(Stream.of(primary, replica), sentinels.stream());
    }

    private static ProcessServer sentinel(
            int number, Path state, Path program, int port, int primary) {
        String name = "redis-sentinel-" + number;
        Path file = state.resolve(name).resolve("sentinel.conf");
        String settings =
                """
                port %1$d
                bind 127.0.0.1
                sentinel monitor %3$s 127.0.0.1 %2$d 2
                sentinel down-after-milliseconds %3$s 1000
                sentinel failover-timeout %3$s 3000
                """
                        .formatted(port, primary, MASTER_NAME);
        try {
            // Only written once, because sentinels store their state in this file.
            if (Files.notExists(file)) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, settings);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Redis.process(
                name, state, port, List.of(program.toString(), file.toString(), "--sentinel"));
    }

    private static boolean knowsReplicaAndPeers(ProcessServer sentinel) {
        List<String> fields =
                RedisAdminClient.send(sentinel.port(), "SENTINEL", "MASTER", MASTER_NAME);
        return field(fields, "num-slaves").equals("1")
                && field(fields, "num-other-sentinels").equals("2");
    }

    private static String field(List<String> fields, String name) {
        return fields.get(fields.indexOf(name) + 1);
    }
}
