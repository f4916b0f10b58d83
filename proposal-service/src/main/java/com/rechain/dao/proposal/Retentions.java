package com.rechain.dao.proposal;

import com.rechain.dao.platform.background.schedule.Retention;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;

/** Lists the tables of this service whose rows are deleted after a time. */
@Singleton
class Retentions {
    @Produces
    Retention.Tables tables() {
        return Retention.Tables.of(
                Retention.frequent("proposal_sort_history", "changed_at", Duration.ofDays(1)));
    }
}
