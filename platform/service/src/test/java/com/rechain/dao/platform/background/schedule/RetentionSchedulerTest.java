package com.rechain.dao.platform.background.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.storage.sql.ExpiredRows;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetentionSchedulerTest {
    private final List<String> purged = new ArrayList<>();
    private final ExpiredRows rows =
            new ExpiredRows(null, Clock.systemUTC()) {
                @Override
                public long delete(String table, String time, Duration kept) throws SQLException {
                    purged.add(table + " " + time + " " + kept.toDays());
                    throw new SQLException("Acquisition timeout");
                }
            };

    @Test
    void eachTableIsPurgedOnItsScheduleEvenAfterAnotherHasFailed() {
        Retention notes = Retention.hourly("note", "written_at", Duration.ofDays(3));
        RetentionScheduler scheduler =
                new RetentionScheduler(List.of(Retention.Tables.of(notes)), rows);

        scheduler.purgeHourly();
        scheduler.purgeFrequent();

        assertThat(purged)
                .containsExactly(
                        "inbox seen_at 14", "note written_at 3", "idempotency_key created_at 1");
    }
}
