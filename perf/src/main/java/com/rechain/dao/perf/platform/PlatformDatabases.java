package com.rechain.dao.perf.platform;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.backing.DatabaseAccount;
import com.rechain.dao.devstack.backing.SchemaRole;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.services.Schema;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * Connects to a platform's databases like its services do: each schema with the account of the
 * service that owns it.
 */
public record PlatformDatabases(BackingServices backing, URI gateway) {
    // Statements may run for minutes, but a lost server must be noticed.
    private static final String OPTIONS =
            "&connectTimeout=2000&socketTimeout=900000&connectionTimeZone=UTC&useCursorFetch=false&tcpKeepAlive=true";

    /**
     * Connects to the platform that {@code ./dao up} has started in the repository at {@code root}.
     *
     * @throws com.rechain.dao.perf.cli.UsageException when it does not respond
     */
    public static PlatformDatabases running(Path root) {
        return RunningPlatform.in(root).databases();
    }

    /** Connects to the primary as the service that owns the schema. */
    public Connection primary(Schema schema) throws SQLException {
        return connect(backing.primary(), schema, SchemaRole.APP);
    }

    public Connection replica(Schema schema) throws SQLException {
        return connect(backing.replica(), schema, SchemaRole.READ);
    }

    public ApiClient anonymous() {
        return ApiClient.of(gateway);
    }

    /** Runs statements on the primary, as the service that owns the schema. */
    public Sql sql(Schema schema) {
        return Sql.opening(() -> primary(schema));
    }

    private Connection connect(Database database, Schema schema, SchemaRole role)
            throws SQLException {
        DatabaseAccount account = role.accountIn(schema, backing.secrets());
        return DriverManager.getConnection(
                database.jdbcUrl(schema) + OPTIONS, account.name(), account.password());
    }
}
