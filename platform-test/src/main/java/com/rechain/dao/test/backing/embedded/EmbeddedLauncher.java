package com.rechain.dao.test.backing.embedded;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.binaries.Binaries;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.embedded.EmbeddedBacking;
import com.rechain.dao.devstack.embedded.ReplicaDelay;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.test.folder.DaoRoot;
import com.rechain.dao.test.folder.RunFolder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Starts the backing services as child processes, or attaches to those that another class loader of
 * this JVM has started.
 */
public final class EmbeddedLauncher {
    private EmbeddedLauncher() {}

    public static BackingServices start(Consumer<String> descriptionSink) {
        Path state = RunFolder.create();
        BackingPorts ports = BackingPorts.free();
        EmbeddedBacking backing = backing(state, ports);
        backing.start(Progress.FOR_TESTS);
        skipFlushes(backing);
        delayReplica(backing);
        descriptionSink.accept(describe(state, ports));
        return backing;
    }

    /** Commits still survive a killed server. Only a crash of the machine would lose them. */
    private static void skipFlushes(BackingServices backing) {
        try (Connection primary = backing.primary().connect();
                Statement sql = primary.createStatement()) {
            sql.execute("SET GLOBAL innodb_flush_log_at_trx_commit = 2, GLOBAL sync_binlog = 0");
        } catch (SQLException e) {
            throw new IllegalStateException("Failed to configure the primary", e);
        }
    }

    /**
     * Delays replication by {@code -Ddao.backing.replica-delay} seconds. A test that reads its own
     * write without a freshness token then fails every time.
     */
    public static void delayReplica(BackingServices backing) {
        int seconds = Integer.getInteger("dao.backing.replica-delay", 0);
        if (seconds > 0) {
            try {
                ReplicaDelay.set(backing.replica(), seconds);
            } catch (SQLException e) {
                throw new IllegalStateException("Failed to delay the replica", e);
            }
        }
    }

    public static BackingServices attach(String description) {
        String[] parts = description.split("\\|", 2);
        return backing(Path.of(parts[1]), ports(parts[0]));
    }

    public static EmbeddedBacking backing(Path state, BackingPorts ports) {
        return new EmbeddedBacking(state, ports, binaries());
    }

    /** Parses the ports in the first part of a description. */
    public static BackingPorts ports(String portList) {
        int[] ports = Arrays.stream(portList.split(",")).mapToInt(Integer::parseInt).toArray();
        return new BackingPorts(ports[0], ports[1], ports[2], ports[3], ports[4]);
    }

    public static String describe(Path state, BackingPorts ports) {
        String numbers =
                IntStream.of(
                                ports.primary(),
                                ports.replica(),
                                ports.redis(),
                                ports.kafka(),
                                ports.kafkaController())
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(","));
        return numbers + "|" + state;
    }

    static Binaries binaries() {
        return new Binaries(DaoRoot.path().resolve(".dao").resolve("bin"));
    }
}
