package com.rechain.dao.test.backing.container;

import com.rechain.dao.devstack.container.ContainerSpec;
import com.rechain.dao.devstack.process.QuickJvm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Settings that make the servers of tests cheaper, and do not change what a client sees. */
final class TestTuning {
    private static final List<String> MYSQL =
            List.of(
                    // Commits still survive a killed server. Only a crash of the machine loses
                    // them.
                    "--innodb-flush-log-at-trx-commit=2",
                    "--innodb-flush-method=nosync",
                    "--innodb-use-native-aio=OFF",
                    "--innodb-doublewrite=OFF",
                    "--sync-binlog=0",
                    // More threads only compete with the tests for the processors.
                    "--innodb-log-writer-threads=OFF",
                    "--replica-parallel-workers=1");

    private TestTuning() {}

    static List<String> command(ContainerSpec spec) {
        return spec.command().contains("mysqld")
                ? Stream.concat(spec.command().stream(), MYSQL.stream()).toList()
                : spec.command();
    }

    static Map<String, String> environment(ContainerSpec spec) {
        Map<String, String> environment = new HashMap<>(spec.environment());
        if (spec.name().equals(ContainerSpec.KAFKA)) {
            environment.put("JAVA_TOOL_OPTIONS", String.join(" ", QuickJvm.OPTIONS));
            environment.put("KAFKA_METADATA_MAX_IDLE_INTERVAL_MS", "0");
            environment.put("KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE", "4194304");
        }
        return environment;
    }
}
