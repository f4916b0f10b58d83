package com.rechain.dao.devstack.container;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.backing.DatabaseAccount;
import com.rechain.dao.devstack.backing.Redis;
import com.rechain.dao.devstack.backing.SchemaProvisioner;
import com.rechain.dao.devstack.backing.Secrets;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.devstack.launch.Progress;
import java.nio.file.Path;

/**
 * The backing servers in containers: MySQL with a replica, Redis and Kafka. Instances created with
 * the same folder and ports control the same servers.
 */
public final class ContainerBacking implements BackingServices {
    private final Containers containers;
    private final ContainerLifetime lifetime;
    private final Secrets secrets;
    private final DatabaseAccount root;
    private final BackingServer primary;
    private final BackingServer replica;
    private final BackingServer redis;
    private final BackingServer kafka;

    public ContainerBacking(
            Path state, BackingPorts ports, ContainerLifetime lifetime, ContainerRunner runner) {
        this.containers = new Containers(state);
        this.lifetime = lifetime;
        this.secrets = Secrets.in(state);
        this.root = new DatabaseAccount("root", secrets.value("db.root"));
        this.primary =
                runner.server(
                        ContainerSpec.mysql(
                                ContainerSpec.PRIMARY, ports.primary(), root.password()),
                        containers,
                        () -> primary().answers());
        this.replica =
                runner.server(
                        ContainerSpec.mysql(
                                ContainerSpec.REPLICA, ports.replica(), root.password()),
                        containers,
                        () -> replica().answers());
        this.redis =
                runner.server(
                        ContainerSpec.redis(ports.redis()),
                        containers,
                        () -> Redis.answers(ports.redis()));
        this.kafka =
                runner.server(
                        ContainerSpec.kafka(ports.kafka()),
                        containers,
                        () -> KafkaReadiness.answers(ports.kafka()));
    }

    /** Servers whose data stay until {@link Containers#deleteData}. */
    public static ContainerBacking persistent(Path state, BackingPorts ports) {
        return new ContainerBacking(
                state, ports, ContainerLifetime.PERSISTENT, ContainerServer::new);
    }

    /** Servers whose data are deleted when the JVM that has started them ends. */
    public static ContainerBacking temporary(Path state, BackingPorts ports) {
        return new ContainerBacking(
                state, ports, ContainerLifetime.TEMPORARY, ContainerServer::new);
    }

    @Override
    public void start(Progress progress) {
        containers.prepare(lifetime);
        Parallel.start(
                () -> progress.timed("kafka", kafka::startAndAwait),
                () -> progress.timed("redis", redis::startAndAwait),
                () -> progress.timed("database", this::startDatabases));
    }

    @Override
    public void close() {
        Parallel.run(redis::stop, kafka::stop, replica::stop, primary::stop);
    }

    @Override
    public Database primary() {
        return new Database(primary, root);
    }

    @Override
    public Database replica() {
        return new Database(replica, root);
    }

    @Override
    public BackingServer redis() {
        return redis;
    }

    @Override
    public BackingServer kafka() {
        return kafka;
    }

    @Override
    public Secrets secrets() {
        return secrets;
    }

    private void startDatabases() {
        Parallel.start(primary::startAndAwait, replica::startAndAwait);
        if (!containers.isInitialized()) {
            new MySqlReplication(secrets).connect(primary(), replica());
            containers.markInitialized();
        }
        SchemaProvisioner schemas = new SchemaProvisioner(secrets);
        schemas.provision(primary());
        schemas.awaitReplication(replica());
    }
}
