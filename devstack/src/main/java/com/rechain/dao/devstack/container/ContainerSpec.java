package com.rechain.dao.devstack.container;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How to run a backing server in a container.
 *
 * @param name name for users, and host name for the other containers
 * @param hostPort the server's port on the loopback interface of this machine
 * @param containerPort the server's port in the container
 * @param dataFolder the folder in the container that is kept in a volume
 */
public record ContainerSpec(
        String name,
        String image,
        int hostPort,
        int containerPort,
        Optional<String> dataFolder,
        Map<String, String> environment,
        List<String> command) {
    public static final String PRIMARY = "mysql-primary";
    public static final String REPLICA = "mysql-replica";
    public static final String REDIS = "redis";
    public static final String KAFKA = "kafka";

    private static final String KAFKA_DATA = "/var/lib/kafka/data";

    static ContainerSpec mysql(String name, int hostPort, String rootPassword) {
        return new ContainerSpec(
                name,
                "mysql:9.7",
                hostPort,
                3306,
                Optional.of("/var/lib/mysql"),
                Map.of("MYSQL_ROOT_PASSWORD", rootPassword, "MYSQL_INITDB_SKIP_TZINFO", "1"),
                List.of(
                        "mysqld",
                        "--server-id=" + (name.equals(PRIMARY) ? 1 : 2),
                        "--log-bin=binlog",
                        "--gtid-mode=ON",
                        "--enforce-gtid-consistency=ON",
                        "--transaction-isolation=READ-COMMITTED",
                        "--character-set-server=utf8mb4",
                        "--default-time-zone=+00:00",
                        "--log-bin-trust-function-creators=ON",
                        "--innodb-buffer-pool-size=128M",
                        "--max-connections=200",
                        "--performance-schema=OFF",
                        "--skip-name-resolve"));
    }

    static ContainerSpec redis(int hostPort) {
        return new ContainerSpec(
                REDIS,
                "redis:8.2",
                hostPort,
                6379,
                Optional.empty(),
                Map.of(),
                List.of("redis-server", "--save", "", "--appendonly", "no"));
    }

    static ContainerSpec kafka(int hostPort) {
        Map<String, String> environment =
                Map.ofEntries(
                        Map.entry("KAFKA_NODE_ID", "1"),
                        Map.entry("KAFKA_PROCESS_ROLES", "broker,controller"),
                        Map.entry("KAFKA_LISTENERS", "PLAINTEXT://:9092,CONTROLLER://:9093"),
                        Map.entry(
                                "KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://127.0.0.1:" + hostPort),
                        Map.entry("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER"),
                        Map.entry("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@localhost:9093"),
                        Map.entry(
                                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                                "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"),
                        Map.entry("KAFKA_NUM_PARTITIONS", "6"),
                        Map.entry("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "1"),
                        Map.entry("KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS", "3"),
                        Map.entry("KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR", "1"),
                        Map.entry("KAFKA_TRANSACTION_STATE_LOG_MIN_ISR", "1"),
                        Map.entry("KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS", "0"),
                        Map.entry("KAFKA_BROKER_SESSION_TIMEOUT_MS", "3000"),
                        Map.entry("KAFKA_BROKER_HEARTBEAT_INTERVAL_MS", "500"),
                        Map.entry("KAFKA_LOG_DIRS", KAFKA_DATA),
                        Map.entry("KAFKA_HEAP_OPTS", "-Xms128m -Xmx384m"));
        return new ContainerSpec(
                KAFKA,
                "apache/kafka:4.1.1",
                hostPort,
                9092,
                Optional.of(KAFKA_DATA),
                environment,
                List.of());
    }
}
