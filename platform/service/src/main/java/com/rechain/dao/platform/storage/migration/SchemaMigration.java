package com.rechain.dao.platform.storage.migration;

import java.util.Map;
import java.util.stream.Collectors;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.output.MigrateResult;
import org.jboss.logging.Logger;

/** Runs the migrations that are missing in the database. */
final class SchemaMigration {
    private static final Logger LOG = Logger.getLogger(SchemaMigration.class);

    /** The same connection properties that the services use. */
    private static final Map<String, String> CONNECTION =
            Map.of(
                    "allowPublicKeyRetrieval", "true",
                    "connectionTimeZone", "UTC",
                    "forceConnectionTimeZoneToSession", "true");

    private final MigrationConfig config;

    SchemaMigration(MigrationConfig config) {
        this.config = config;
    }

    /**
     * Migrates the schema. Waits for a database that is still starting. If several instances do
     * this at once, one migrates and the others wait.
     */
    void run() {
        MigrateResult result =
                Flyway.configure(Thread.currentThread().getContextClassLoader())
                        .dataSource(
                                config.url(),
                                config.username().orElse(""),
                                config.password().orElse(""))
                        .jdbcProperties(CONNECTION)
                        .locations(config.locations().toArray(String[]::new))
                        .cleanDisabled(true)
                        .outOfOrder(true)
                        .connectRetries(config.connectRetries())
                        .connectRetriesInterval(
                                Math.toIntExact(config.connectRetriesInterval().toSeconds()))
                        .load()
                        .migrate();
        LOG.info(summary(result));
    }

    /**
     * Says what was migrated. The name of the schema is in {@code database}, because the URL names
     * it; {@code schemaName} contains only schemas that are configured in Flyway.
     */
    private static String summary(MigrateResult result) {
        if (result.migrations.isEmpty()) {
            return "Schema %s is up to date".formatted(result.database);
        }
        String versions =
                result.migrations.stream()
                        .map(migration -> migration.version)
                        .collect(Collectors.joining(", "));
        return "Migrated schema %s; applied versions: %s".formatted(result.database, versions);
    }
}
