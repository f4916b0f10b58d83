package com.rechain.dao.devstack.backing;

import com.rechain.dao.devstack.binaries.Binaries;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.devstack.port.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A Redis Cluster of three masters, each with a third of the slots. */
public final class RedisCluster implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final int MASTERS = 3;
    private static final int SLOTS = 16_384;
    // A node's cluster bus listens on the node's port plus this offset.
    private static final int BUS_PORT_OFFSET = 10_000;

    private static final List<String> SETTINGS =
            List.of(
                    "--cluster-enabled",
                    "yes",
                    "--cluster-node-timeout",
                    "2000",
                    "--cluster-require-full-coverage",
                    "no");

    private final List<ProcessServer> nodes = new ArrayList<>();

    /**
     * @param ports ports of the nodes. Instances created with the same folder and ports control the
     *     same servers.
     */
    public RedisCluster(Path state, Binaries binaries, List<Integer> ports) {
        Path program = binaries.redis();
        for (int i = 0; i < MASTERS; i++) {
            nodes.add(
                    Redis.server("redis-node-" + (i + 1), state, program, ports.get(i), SETTINGS));
        }
    }

    /** Starts the nodes, assigns the slots, and waits until every node knows all slots. */
    public void start() {
        nodes.forEach(ProcessServer::start);
        nodes.forEach(node -> node.awaitReady(START_TIMEOUT));
        for (int i = 0; i < MASTERS; i++) {
            List<String> command = new ArrayList<>(List.of("CLUSTER", "ADDSLOTS"));
            for (int slot = i * SLOTS / MASTERS; slot < (i + 1) * SLOTS / MASTERS; slot++) {
                command.add(Integer.toString(slot));
            }
            RedisAdminClient.send(port(i), command);
            RedisAdminClient.send(
                    port(0), "CLUSTER", "MEET", "127.0.0.1", Integer.toString(port(i)));
        }
        if (!Await.until(
                START_TIMEOUT, () -> nodes.stream().allMatch(RedisCluster::knowsAllSlots))) {
            throw new LaunchException(
                    "The nodes of the Redis Cluster did not connect to each other.");
        }
    }

    /** The addresses of the nodes, in the format of a client's configuration. */
    public String hosts() {
        return nodes.stream()
                .map(node -> "redis://" + node.address())
                .collect(Collectors.joining(","));
    }

    public BackingServer node(int index) {
        return nodes.get(index);
    }

    /** The index of the node that has the slot of {@code key}. */
    public int ownerOf(String key) {
        int slot = Integer.parseInt(slotOf(key));
        List<String> lines =
                RedisAdminClient.send(port(0), "CLUSTER", "NODES").getFirst().lines().toList();
        return IntStream.range(0, MASTERS)
                .filter(node -> lines.stream().anyMatch(line -> owns(line, port(node), slot)))
                .findFirst()
                .orElseThrow();
    }

    /** Moves the slot of {@code key} and its data, as rebalancing does. */
    public void move(String key, int from, int to) {
        String slot = slotOf(key);
        RedisAdminClient.send(port(to), "CLUSTER", "SETSLOT", slot, "IMPORTING", id(from));
        RedisAdminClient.send(port(from), "CLUSTER", "SETSLOT", slot, "MIGRATING", id(to));
        for (String storedKey :
                RedisAdminClient.send(port(from), "CLUSTER", "GETKEYSINSLOT", slot, "1000")) {
            RedisAdminClient.send(
                    port(from),
                    "MIGRATE",
                    "127.0.0.1",
                    Integer.toString(port(to)),
                    storedKey,
                    "0",
                    "5000");
        }
        for (int i = 0; i < MASTERS; i++) {
            RedisAdminClient.send(port(i), "CLUSTER", "SETSLOT", slot, "NODE", id(to));
        }
    }

    @Override
    public void close() {
        Parallel.forEach(nodes, ProcessServer::kill);
    }

    /** Parses a CLUSTER NODES line: node id, address, six other fields, then slots. */
    private static boolean owns(String line, int port, int slot) {
        List<String> words = List.of(line.split(" "));
        return words.get(1).startsWith("127.0.0.1:" + port + "@")
                && words.stream()
                        .skip(8)
                        .filter(range -> !range.startsWith("["))
                        .map(range -> range.split("-"))
                        .anyMatch(range ->
                                Integer.parseInt(range[0]) <= slot
                                        && slot <= Integer.parseInt(range[range.length - 1]));
    }

    private String slotOf(String key) {
        return RedisAdminClient.send(port(0), "CLUSTER", "KEYSLOT", key).getFirst();
    }

    private String id(int node) {
        return RedisAdminClient.send(port(node), "CLUSTER", "MYID").getFirst();
    }

    private int port(int node) {
        return nodes.get(node).port();
    }

    private static boolean knowsAllSlots(ProcessServer node) {
        String info = RedisAdminClient.send(node.port(), "CLUSTER", "INFO").getFirst();
        return info.contains("cluster_slots_ok:" + SLOTS)
                && info.contains("cluster_known_nodes:" + MASTERS)
                && info.contains("cluster_state:ok");
    }

    /** Finds free ports for the nodes, such that their cluster bus ports are free too. */
    public static List<Integer> freePorts() {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < MASTERS) {
            for (int port : Ports.free(MASTERS)) {
                if (ports.size() < MASTERS && !Ports.taken(port + BUS_PORT_OFFSET)) {
                    ports.add(port);
                }
            }
        }
        return ports;
    }
}
