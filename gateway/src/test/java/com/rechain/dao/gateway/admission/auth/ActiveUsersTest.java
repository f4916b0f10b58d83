package com.rechain.dao.gateway.admission.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ActiveUsersTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final UUID ADA = new UUID(0, 1);
    private static final UUID GRACE = new UUID(0, 2);

    private Instant now = START;
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final ActiveUsers users = new ActiveUsers(100, clock);

    @Test
    void countsEachUserOnce() {
        users.recordSeen(ADA, START.plusSeconds(60));
        users.recordSeen(ADA, START.plusSeconds(90));
        users.recordSeen(GRACE, START.plusSeconds(60));

        assertThat(users.count()).isEqualTo(2);
    }

    @Test
    void forgetsUsersWithExpiredTokens() {
        users.recordSeen(ADA, START.plusSeconds(60));
        users.recordSeen(GRACE, START.plusSeconds(120));

        now = START.plusSeconds(90);

        assertThat(users.count()).isEqualTo(1);
    }

    @Test
    void countsNoMoreThanItsMaximum() {
        ActiveUsers two = new ActiveUsers(2, clock);

        for (int i = 0; i < 50; i++) {
            two.recordSeen(new UUID(1, i), START.plusSeconds(60));
        }

        assertThat(two.count()).isLessThanOrEqualTo(2);
    }
}
