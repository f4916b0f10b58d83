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
 * Exports the age of the last successful backup as a metric, for an alert. The backup program
 * writes its time into this service's schema. Without any backup, the age counts from the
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
        last = Sql.of(LAST).first(primary, row -> Columns.instant(row, 1)).orElseThrow();
    }

    /** The age in seconds; NaN until it has been read. */
    double seconds() {
        Instant moment = last;
        return moment == null
                ? Double.NaN
                : Duration.between(moment, clock.instant()).toMillis() / 1e3;
    }
}
