package com.rechain.dao.notification.upkeep;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Exports how old the last good backup of the platform is, for an alert. The backup program notes
 * its moment in the schema of this service. Without any backup, the age counts from the
 * installation.
 */
@ApplicationScoped
class BackupAge {
    private static final String LAST =
            "SELECT COALESCE(backed_up_at, installed_at) FROM installation WHERE id = 1";

    private final Primary primary;
    private final Clock clock;
    private volatile @Nullable Instant last;

    BackupAge(Primary primary, Clock clock, MeterRegistry metrics) {
        this.primary = primary;
        this.clock = clock;
        metrics.gauge("dao.backup.age.seconds", this, BackupAge::seconds);
    }

    @Scheduled(every = "1m")
    void read() {
        last =
                primary.call(connection ->
                                Sql.of(LAST).first(connection, row -> Columns.instant(row, 1)))
                        .orElseThrow();
    }

    /** The age, or NaN as long as it is not known. */
    double seconds() {
        Instant moment = last;
        return moment == null
                ? Double.NaN
                : Duration.between(moment, clock.instant()).toMillis() / 1e3;
    }
}
