package com.rechain.dao.platform.storage.migration;

import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/** Migrates the schema at the start of the service, if it is configured to do so. */
@ApplicationScoped
class MigrationAtStart {
    /**
     * Migrates before messaging channels, scheduled work and caches, which start at the same event.
     */
    private static final int FIRST = 1;

    void migrate(@Observes @Priority(FIRST) StartupEvent event, MigrationConfig config) {
        if (config.atStart()) {
            new SchemaMigration(config).run();
        }
    }
}
