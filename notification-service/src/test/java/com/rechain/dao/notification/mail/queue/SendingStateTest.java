package com.rechain.dao.notification.mail.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.test.fake.TestSettings;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendingStateTest {
    private static final Instant NOW = Instant.parse("2026-05-10T12:00:00Z");
    private static final SendingState IDLE = new SendingState(Instant.EPOCH, 0, null);
    private static final SendResult PAUSED = new SendResult.Paused("535", false);

    private final MailConfig config = TestSettings.of(MailConfig.class, Map.of());
    private final ClaimedMail first = mail();
    private final ClaimedMail second = mail();

    @ParameterizedTest
    @CsvSource({"30, 31", "600, 601"})
    void instancesThatAskAtAnyTimeGetTheRateAndOneToBeginWith(int perMinute, int inAMinute) {
        SendingState state = IDLE;
        int sent = 0;

        for (int millis = 0; millis <= 59_000; millis += 250) {
            Instant now = NOW.plusMillis(millis);
            int allowed = Math.toIntExact(state.allowed(perMinute, now));
            state = allowed > 0 ? state.claimed(allowed, perMinute, now) : state;
            sent += allowed;
        }

        assertThat(sent).isEqualTo(inAMinute);
    }

    @Test
    void aPauseLetsOneMailThroughAtItsEndAndGrowsUpToFiveMinutes() {
        SendingState paused = after(IDLE, first, PAUSED);

        assertThat(paused.allowed(0, NOW.plusSeconds(29))).isZero();
        assertThat(paused.allowed(0, NOW.plusSeconds(30))).isEqualTo(1);
        assertThat(paused.probing(first).allowed(0, NOW.plusSeconds(30))).isZero();
        assertThat(after(paused.probing(first), first, PAUSED).nextAt())
                .isEqualTo(NOW.plusSeconds(60));
        assertThat(after(new SendingState(NOW, 50, first.id()), first, PAUSED).nextAt())
                .isEqualTo(NOW.plusSeconds(300));
    }

    @Test
    void aPauseDoesNotGrowWhileEachNewMailMayBeTheCause() {
        SendingState probing = new SendingState(NOW, 50, first.id());

        assertThat(after(probing, first, new SendResult.Paused("554", true)))
                .isEqualTo(new SendingState(NOW.plusSeconds(30), 51, null));
    }

    @Test
    void onlyAnAcceptedProbeEndsThePause() {
        SendingState probing = after(IDLE, first, PAUSED).probing(first);

        assertThat(after(probing, second, PAUSED)).isEqualTo(probing);
        assertThat(after(probing, second, new SendResult.Sent())).isEqualTo(probing);
        assertThat(after(probing, first, new SendResult.Dropped("Not needed")))
                .isEqualTo(new SendingState(NOW, 1, null));
        assertThat(after(probing, first, new SendResult.Sent()).isPaused()).isFalse();
    }

    private SendingState after(SendingState state, ClaimedMail mail, SendResult result) {
        return state.after(new AttemptedMail(mail, result), config, NOW);
    }

    private static ClaimedMail mail() {
        Instant lease = NOW.plusSeconds(120);
        return new ClaimedMail(
                UUID.randomUUID(),
                "ANY",
                null,
                null,
                null,
                null,
                Map.of(),
                1,
                NOW,
                null,
                lease,
                false,
                false);
    }
}
