package com.rechain.dao.devstack.embedded;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.backing.Redis;
import com.rechain.dao.devstack.backing.SchemaProvisioner;
import com.rechain.dao.devstack.backing.Secrets;
import com.rechain.dao.devstack.binaries.Binaries;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.devstack.launch.Progress;
import java.nio.file.Path;

/**
 * The backing servers as child processes with a shared folder. Instances created with the same
 * folder and ports control the same servers.
 */
public final class EmbeddedBacking implements BackingServices {
    private final Secrets secrets;
    private final MariaDb primary;
    private final MariaDb replica;
    private final ProcessServer redis;
    private final KafkaBroker kafka;
    private final MariaDbReplication replication;
    private final SchemaProvisioner schemas;

    public EmbeddedBacking(Path state, BackingPorts ports, Binaries binaries) {
        this.secrets = Secrets.in(state);
        Path mariaDb = binaries.mariaDb();
        this.primary = new MariaDb("primary", state, mariaDb, ports.primary(), secrets);
        this.replica = new MariaDb("replica", state, mariaDb, ports.replica(), secrets);
        this.redis = Redis.server(state, binaries.redis(), ports.redis());
        this.kafka =
                new KafkaBroker(
                        state,
                        ports.kafka(),
                        ports.kafkaController(),
                        binaries.kafkaClassArchive());
        this.replication = new MariaDbReplication(secrets);
        this.schemas = new SchemaProvisioner(secrets);
    }

    @Override
    public void start(Progress progress) {
        Parallel.start(
                () -> startRedisAndKafka(progress),
                () -> progress.timed("database", this::startDatabases));
    }

    /** Starts Redis and Kafka only, for use with another database. */
    public void startRedisAndKafka(Progress progress) {
        Parallel.start(
                () -> progress.timed("kafka", this::startKafka),
                () -> progress.timed("redis", redis::startAndAwait));
    }

    @Override
    public void close() {
        Parallel.run(
                redis::stop,
                kafka.server()::stop,
                replica().server()::stop,
                primary().server()::stop);
    }

    @Override
    public Database primary() {
        return primary.database();
    }

    @Override
    public Database replica() {
        return replica.database();
    }

    @Override
    public BackingServer redis() {
        return redis;
    }

    @Override
    public BackingServer kafka() {
        return kafka.server();
    }

    @Override
    public Secrets secrets() {
        return secrets;
    }

    private void startKafka() {
        kafka.prepare();
        kafka.server().startAndAwait();
    }

    private void startDatabases() {
        Parallel.start(() -> startDatabase(primary), () -> startDatabase(replica));
        replication.createReplicationAccount(primary());
        replication.startReplication(primary(), replica());
        schemas.provision(primary());
        schemas.awaitReplication(replica());
    }

    private static void startDatabase(MariaDb mariaDb) {
        mariaDb.prepare();
        mariaDb.database().server().startAndAwait();
    }
}
