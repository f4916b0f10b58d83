package com.rechain.dao.user.identity.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

@QuarkusTest
class SessionPurgeIT {
    @Inject SessionService sessions;
    @Inject SessionConfig config;
    @Inject Primary primary;

    @Test
    void onlySessionsThatEndedLongAgoAreDeleted() {
        Person gone = Person.create();
        Person lately = Person.create();
        end(gone, config.keptAfterEnd().plusMinutes(1));
        end(lately, config.keptAfterEnd().minusHours(1));

        sessions.purge();

        assertThat(sessionsOf(gone)).isZero();
        assertThat(sessionsOf(lately)).isEqualTo(1);
    }

    private void end(Person person, Duration ago) {
        Instant end = Instant.now().truncatedTo(ChronoUnit.MICROS).minus(ago);
        Sql.of("UPDATE session SET expires_at = ? WHERE account_id = ?", end)
                .with(person.id())
                .update(primary);
    }

    private int sessionsOf(Person person) {
        return Sql.of("SELECT COUNT(*) FROM session WHERE account_id = ?", person.id())
                .list(primary, row -> row.getInt(1))
                .getFirst();
    }
}
