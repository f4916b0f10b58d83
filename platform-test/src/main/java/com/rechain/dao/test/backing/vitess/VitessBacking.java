package com.rechain.dao.test.backing.vitess;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.backing.DatabaseAccount;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.backing.Secrets;
import com.rechain.dao.devstack.embedded.EmbeddedBacking;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.port.TcpProxy;
import com.rechain.dao.devstack.process.ProcessSpec;
import com.rechain.dao.devstack.process.QuickJvm;
import com.rechain.dao.services.Schema;
import com.rechain.dao.test.statement.StatementLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The voting schema on an existing vtgate, with an embedded Redis and Kafka. The service connects
 * to vtgate through {@link TcpProxy}s, which a test can kill and pause.
 */
public final class VitessBacking implements BackingServices {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final String INTERCEPTORS =
            "quarkus.datasource.%sjdbc.additional-jdbc-properties.queryInterceptors";

    // With this setting Vitess refuses transactions that use more than one shard. It does not apply
    // to migrations, which use their own connection: Flyway reads server variables from any shard.
    private static final String SINGLE_SHARD_SESSION =
            "SET SESSION innodb_lock_wait_timeout = 2, transaction_mode = 'single'";
    private static final String HOOKS =
            "com.rechain.dao.platform.runtime.measure.QueryTimes," + StatementLog.class.getName();

    private final VitessAddress vtgate;
    private final EmbeddedBacking others;
    private final Database primary;
    private final Database replica;

    VitessBacking(VitessAddress vtgate, EmbeddedBacking others, Path state, ProxyPorts proxies) {
        this.vtgate = vtgate;
        this.others = others;
        DatabaseAccount account = new DatabaseAccount(vtgate.user(), vtgate.password());
        this.primary =
                new Database(
                        proxy(
                                "vtgate-primary",
                                state,
                                proxies.primary(),
                                () -> primary().answers()),
                        account);
        this.replica =
                new Database(
                        proxy(
                                "vtgate-replica",
                                state,
                                proxies.replica(),
                                () -> replica().answers()),
                        account);
    }

    /** The ports of the two proxies. */
    record ProxyPorts(int primary, int replica) {}

    private ProcessServer proxy(String name, Path state, int port, BooleanSupplier answers) {
        List<String> command =
                QuickJvm.command(
                        "-Xmx32m",
                        "-cp",
                        classPath(),
                        TcpProxy.class.getName(),
                        Integer.toString(port),
                        vtgate.host(),
                        Integer.toString(vtgate.port()));
        ProcessSpec spec = new ProcessSpec(name, command, Map.of(), state.resolve(name), state);
        return new ProcessServer(spec, port, answers);
    }

    private static String classPath() {
        return Path.of(TcpProxy.class.getProtectionDomain().getCodeSource().getLocation().getPath())
                .toString();
    }

    @Override
    public void start(Progress progress) {
        Parallel.run(
                () -> others.startRedisAndKafka(progress),
                () -> open(primary),
                () -> open(replica));
    }

    private void open(Database database) {
        database.server().start();
        if (!Await.until(READY_TIMEOUT, database::answers)) {
            throw new IllegalStateException(
                    "No vtgate answers at %s:%d; %s names another one."
                            .formatted(vtgate.host(), vtgate.port(), VitessAddress.VARIABLE));
        }
    }

    /** The configuration with which a service runs on shards. */
    public Map<String, String> configuration(Schema schema) {
        if (schema != Schema.VOTING) {
            throw new IllegalStateException("Only the voting schema is sharded, not " + schema);
        }
        return Map.ofEntries(
                Map.entry("DAO_DB_PRIMARY_URL", url(primary, vtgate.keyspace())),
                Map.entry("DAO_DB_USERNAME", vtgate.user()),
                Map.entry("DAO_DB_PASSWORD", vtgate.password()),
                Map.entry("DAO_DB_REPLICA_URL", url(replica, vtgate.keyspace() + "@replica")),
                Map.entry("DAO_DB_REPLICA_USERNAME", vtgate.user()),
                Map.entry("DAO_DB_REPLICA_PASSWORD", vtgate.password()),
                Map.entry("DAO_DB_OWNER_USERNAME", vtgate.user()),
                // Without a password, the migrations would use the connections of the service.
                Map.entry(
                        "DAO_DB_OWNER_PASSWORD",
                        vtgate.password().isEmpty() ? "none" : vtgate.password()),
                Map.entry("DAO_DB_MIGRATE_AT_START", "true"),
                Map.entry("dao.outbox.relays", "2"),
                Map.entry("quarkus.datasource.jdbc.new-connection-sql", SINGLE_SHARD_SESSION),
                Map.entry(INTERCEPTORS.formatted(""), HOOKS),
                Map.entry(INTERCEPTORS.formatted("replica."), HOOKS));
    }

    private static String url(Database proxy, String keyspace) {
        return proxy.jdbcUrl(Schema.VOTING).replace("/voting?", "/" + keyspace + "?");
    }

    @Override
    public void close() {
        Parallel.run(others::close, primary.server()::stop, replica.server()::stop);
    }

    @Override
    public Database primary() {
        return primary;
    }

    /** The replicas of all shards, through the same vtgate. */
    @Override
    public Database replica() {
        return replica;
    }

    @Override
    public BackingServer redis() {
        return others.redis();
    }

    @Override
    public BackingServer kafka() {
        return others.kafka();
    }

    @Override
    public Secrets secrets() {
        return others.secrets();
    }
}
