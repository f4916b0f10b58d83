package com.rechain.dao.voting.overview.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReadThrottleTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final ReadThrottle pace =
            new ReadThrottle(Duration.ofSeconds(1), Duration.ofSeconds(5));

    @Test
    void theFirstReadIsDueAtOnce() {
        assertThat(pace.begins(0)).isTrue();
    }

    @Test
    void changesWithinASecondShareOneRead() {
        readAt(0, 100);

        pace.changed(110);
        pace.changed(120);

        assertThat(pace.begins(SECOND - 1)).isFalse();
        assertThat(pace.begins(SECOND)).isTrue();
        assertThat(pace.ended(130)).isEqualTo(110);
        assertThat(pace.begins(2 * SECOND)).isFalse();
    }

    @Test
    void aChangeAfterAQuietTimeIsReadAtOnce() {
        readAt(0, 100);

        pace.changed(110);

        assertThat(pace.begins(3 * SECOND)).isTrue();
    }

    @Test
    void withoutChangesItIsReadNowAndThen() {
        readAt(0, 100);

        assertThat(pace.begins(5 * SECOND - 1)).isFalse();
        assertThat(pace.begins(5 * SECOND)).isTrue();
        assertThat(pace.ended(200)).isZero();
    }

    @Test
    void aChangeThatWasReadAlreadyNeedsNoOtherRead() {
        readAt(0, 100);

        pace.changed(100);

        assertThat(pace.begins(2 * SECOND)).isFalse();
    }

    @Test
    void aChangeDuringAReadIsReadNextUnlessTheReadHasIt() {
        pace.begins(0);
        pace.changed(90);
        pace.changed(110);

        assertThat(pace.ended(100)).isEqualTo(90);

        assertThat(pace.begins(SECOND)).isTrue();
        assertThat(pace.ended(120)).isEqualTo(110);
    }

    @Test
    void onlyOneReadRunsAtATime() {
        pace.begins(0);
        pace.changed(100);

        assertThat(pace.begins(9 * SECOND)).isFalse();
    }

    @Test
    void aFailedReadIsRepeatedAfterThePause() {
        readAt(0, 100);
        pace.changed(110);
        pace.begins(SECOND);
        pace.failed();

        assertThat(pace.begins(2 * SECOND - 1)).isFalse();
        assertThat(pace.begins(2 * SECOND)).isTrue();
        assertThat(pace.ended(120)).isEqualTo(110);
    }

    @Test
    void itRestsWhenNoReadRunsOrHasJustBegun() {
        assertThat(pace.isResting(9 * SECOND)).isFalse();
        pace.begins(0);
        assertThat(pace.isResting(9 * SECOND)).isFalse();
        pace.ended(100);

        assertThat(pace.isResting(SECOND - 1)).isFalse();
        assertThat(pace.isResting(SECOND)).isTrue();
    }

    private void readAt(long now, long version) {
        assertThat(pace.begins(now)).isTrue();
        pace.ended(version);
    }
}
