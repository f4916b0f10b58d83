package com.rechain.dao.platform.storage.migration;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How the schema is migrated, and with which account. */
@ConfigMapping(prefix = "dao.migration")
public interface MigrationConfig {
    /** Whether the service migrates its schema when it starts. */
    boolean atStart();

    /** The JDBC URL of the primary. */
    String url();

    /** The account that may change tables. The service's own account may not. */
    Optional<String> username();

    /** The password of the account that may change tables. */
    Optional<String> password();

    /** The folders with migrations on the class path. */
    List<String> locations();

    /** How often to retry if the database does not answer yet. */
    @WithDefault("60")
    int connectRetries();

    /** The longest pause between two attempts to reach the database. */
    @WithDefault("PT3S")
    Duration connectRetriesInterval();
}
