package com.rechain.dao.perf.chaos.fault;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.perf.platform.TcpProxy;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/**
 * A platform with two instances of voting-service, whose services reach the primary through a
 * proxy.
 */
public final class Testbed implements AutoCloseable {
    private final TemporaryPlatform platform;
    private final TcpProxy toPrimary;
    private Database primary;

    private Testbed(TemporaryPlatform platform, TcpProxy toPrimary) {
        this.platform = platform;
        this.toPrimary = toPrimary;
        this.primary = platform.backing().primary();
    }

    public static Testbed start(Path root) throws IOException {
        TcpProxy proxy = TcpProxy.to(0, Duration.ZERO);
        return new Testbed(
                TemporaryPlatform.start(
                        root,
                        "chaos",
                        (usual, backing) -> {
                            proxy.redirect(backing.primary().server().port());
                            return settings(usual, backing.primary(), proxy);
                        }),
                proxy);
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

    public TemporaryPlatform platform() {
        return platform;
    }

    /** The server that takes writes now. */
    public Database primary() {
        return primary;
    }

    TcpProxy toPrimary() {
        return toPrimary;
    }

    BackingServer votingService(int index) {
        return platform.instances().stream()
                .filter(one -> one.service() == ServiceName.VOTING_SERVICE)
                .toList()
                .get(index)
                .server();
    }

    void switchTo(Database promoted) {
        primary = promoted;
        toPrimary.redirect(promoted.server().port());
    }

    /** Whether a query on the primary answers true. */
    public boolean holds(String query, String... values) {
        try (Connection connection = primary.connect();
                PreparedStatement statement = connection.prepareStatement(query)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            try (ResultSet row = statement.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("Failed to read the primary: " + e.getMessage(), e);
        }
    }

    public static void execute(Database database, String... statements) {
        try (Connection connection = database.connect();
                Statement sql = connection.createStatement()) {
            for (String statement : statements) {
                sql.execute(statement);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "Failed to change " + database.server().name() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        platform.close();
        toPrimary.close();
    }
}
