package com.rechain.dao.platform.http.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.security.session.EndedSessions;
import com.rechain.dao.platform.security.session.EndedSessionsUpdate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallerCheckTest {
    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");

    private final EndedSessions ended =
            new EndedSessions(_ -> new EndedSessionsUpdate(NOW, 600, List.of()));
    private final CallerCheck check = new CallerCheck(ended, Clock.fixed(NOW, ZoneOffset.UTC));

    @AfterEach
    void close() {
        ended.close();
    }

    @Test
    void aCallerIsSignedInUntilTheTokenExpires() {
        assertThat(check.isSignedIn(caller(NOW.plusMillis(1)))).isTrue();
        assertThat(check.isSignedIn(caller(NOW))).isFalse();
    }

    @Test
    void aCallerIsSignedInUntilTheSessionEnds() {
        Caller caller = caller(NOW.plusSeconds(600));
        assertThat(check.isSignedIn(caller)).isTrue();

        ended.add(List.of(caller.sessionId()), Duration.ofMinutes(10));

        assertThat(check.isSignedIn(caller)).isFalse();
    }

    private static Caller caller(Instant expiresAt) {
        return new Caller(UUID.randomUUID(), "ada", UUID.randomUUID(), expiresAt);
    }
}
