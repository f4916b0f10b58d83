package com.rechain.dao.platform.background.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

@QuarkusTest
class DueWorkIT {
    @Inject Primary primary;

    @Test
    void aTaskIsDueIfOneOfItsQueriesFindsARow() {
        DueWork work = new DueWork(primary, Clock.systemUTC());
        BooleanSupplier idle = work.watch("idle", _ -> List.of(heartbeat(99)));
        BooleanSupplier due = work.watch("due", _ -> List.of(heartbeat(99), heartbeat(1)));

        await().atMost(Duration.ofMinutes(1)).until(() -> !idle.getAsBoolean());

        assertThat(due.getAsBoolean()).isTrue();
    }

    private static Sql heartbeat(int id) {
        return Sql.of("SELECT 1 FROM heartbeat WHERE id = ?", id);
    }
}
