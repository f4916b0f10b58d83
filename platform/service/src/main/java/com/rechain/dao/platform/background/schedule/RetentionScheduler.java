package com.rechain.dao.platform.background.schedule;

import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.sql.ExpiredRows;
import io.quarkus.arc.All;
import io.quarkus.scheduler.Scheduled;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jboss.logging.Logger;

/** Deletes the rows that have outlived their {@link Retention}, in every instance. */
@Singleton
public class RetentionScheduler {
    private static final Logger LOG = Logger.getLogger(RetentionScheduler.class);
    private static final List<Retention> OF_EVERY_SERVICE =
            List.of(
                    // Longer than Kafka keeps an event, so that replaying a topic changes nothing.
                    Retention.hourly("inbox", "seen_at", Duration.ofDays(14)),
                    Retention.frequent("idempotency_key", "created_at", Duration.ofHours(24)));

    private final List<Retention> retentions = new ArrayList<>(OF_EVERY_SERVICE);
    private final ExpiredRows rows;

    RetentionScheduler(@All List<Retention.Tables> ofThisService, ExpiredRows rows) {
        ofThisService.forEach(tables -> retentions.addAll(tables.retentions()));
        this.rows = rows;
    }

    @Scheduled(every = "10m", delayed = "5m")
    public void purgeFrequent() {
        retentions.stream().filter(Retention::isFrequent).forEach(this::purge);
    }

    @Scheduled(every = "1h", delayed = "15m")
    void purgeHourly() {
        retentions.stream().filter(retention -> !retention.isFrequent()).forEach(this::purge);
    }

    private void purge(Retention retention) {
        try {
            rows.delete(retention.table(), retention.column(), retention.kept());
        } catch (SQLException | RuntimeException e) {
            RetryLog.failedTo("delete expired rows of " + retention.table(), LOG, e);
        }
    }
}
