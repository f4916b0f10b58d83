package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.port.TcpProxy;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A platform with a local chain and two instances of voting-service, whose services reach the
 * primary through a proxy.
 */
final class ChaosTestbed implements AutoCloseable {
    private final TemporaryPlatform platform;
    private final TcpProxy toPrimary;
    private final LocalChain chain;
    private Database primary;

    private ChaosTestbed(TemporaryPlatform platform, TcpProxy toPrimary, LocalChain chain) {
        this.chain = chain;
        this.platform = platform;
        this.toPrimary = toPrimary;
        this.primary = platform.backing().primary();
    }

    static ChaosTestbed start(Path root, Anvil anvil) throws IOException {
        TcpProxy proxy = TcpProxy.to(0, Duration.ZERO);
        return new ChaosTestbed(
                TemporaryPlatform.start(
                        root,
                        "chaos",
                        (usual, backing) -> {
                            proxy.redirect(backing.primary().server().port());
                            return settings(usual.withChain(anvil), backing.primary(), proxy);
                        }),
                proxy,
                anvil.chain());
    }

    private static FleetSettings settings(FleetSettings usual, Database primary, TcpProxy proxy) {
        FleetSettings settings =
                usual.forShortRun()
                        .withInstances(ServiceName.VOTING_SERVICE, 2)
                        .withVariable(
                                ServiceName.PROPOSAL_SERVICE,
                                "DAO_PROPOSAL_MIN_VOTING_PERIOD",
                                "PT1S");
        for (ServiceName service : ServiceName.values()) {
            if (service.schema().isPresent()) {
                String url = primary.jdbcUrl(service.schema().orElseThrow());
                settings =
                        settings.withVariable(
                                service,
                                "DAO_DB_PRIMARY_URL",
                                url.replace(
                                        primary.server().address(), "127.0.0.1:" + proxy.port()));
            }
        }
        return settings;
    }

    TemporaryPlatform platform() {
        return platform;
    }

    LocalChain chain() {
        return chain;
    }

    /** The public URL of a page. */
    String url(String path) {
        return platform.gateway().resolve(path).toString();
    }

    /** The current primary, which changes after a failover. */
    Database primary() {
        return primary;
    }

    TcpProxy primaryProxy() {
        return toPrimary;
    }

    BackingServer votingService(int index) {
        return platform.instances().stream()
                .filter(one -> one.service() == ServiceName.VOTING_SERVICE)
                .toList()
                .get(index)
                .server();
    }

    Path primaryData() {
        return platform.folder(primary.server().name()).resolve("data");
    }

    void switchTo(Database promoted) {
        primary = promoted;
        toPrimary.redirect(promoted.server().port());
    }

    /** Whether a query on the primary returns true. */
    boolean isTrueOnPrimary(String query, Object... values) {
        return Sql.on(primary).queryLong(query, values) != 0;
    }

    @Override
    public void close() throws IOException {
        platform.close();
        toPrimary.close();
    }
}
