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
        assertThat(pace.tryBeginRead(0)).isTrue();
    }

    @Test
    void changesWithinASecondShareOneRead() {
        readAt(0, 100);

        pace.recordChange(110);
        pace.recordChange(120);

        assertThat(pace.tryBeginRead(SECOND - 1)).isFalse();
        assertThat(pace.tryBeginRead(SECOND)).isTrue();
        assertThat(pace.endRead(130)).isEqualTo(110);
        assertThat(pace.tryBeginRead(2 * SECOND)).isFalse();
    }

    @Test
    void aChangeAfterAQuietTimeIsReadAtOnce() {
        readAt(0, 100);

        pace.recordChange(110);

        assertThat(pace.tryBeginRead(3 * SECOND)).isTrue();
    }

    @Test
    void withoutChangesItIsReadNowAndThen() {
        readAt(0, 100);

        assertThat(pace.tryBeginRead(5 * SECOND - 1)).isFalse();
        assertThat(pace.tryBeginRead(5 * SECOND)).isTrue();
        assertThat(pace.endRead(200)).isZero();
    }

    @Test
    void aChangeThatWasReadAlreadyNeedsNoOtherRead() {
        readAt(0, 100);

        pace.recordChange(100);

        assertThat(pace.tryBeginRead(2 * SECOND)).isFalse();
    }

    @Test
    void aChangeDuringAReadIsReadNextUnlessTheReadHasIt() {
        pace.tryBeginRead(0);
        pace.recordChange(90);
        pace.recordChange(110);

        assertThat(pace.endRead(100)).isEqualTo(90);

        assertThat(pace.tryBeginRead(SECOND)).isTrue();
        assertThat(pace.endRead(120)).isEqualTo(110);
    }

    @Test
    void onlyOneReadRunsAtATime() {
        pace.tryBeginRead(0);
        pace.recordChange(100);

        assertThat(pace.tryBeginRead(9 * SECOND)).isFalse();
    }

    @Test
    void aFailedReadIsRepeatedAfterThePause() {
        readAt(0, 100);
        pace.recordChange(110);
        pace.tryBeginRead(SECOND);
        pace.failRead();

        assertThat(pace.tryBeginRead(2 * SECOND - 1)).isFalse();
        assertThat(pace.tryBeginRead(2 * SECOND)).isTrue();
        assertThat(pace.endRead(120)).isEqualTo(110);
    }

    @Test
    void itRestsWhenNoReadRunsOrHasJustBegun() {
        assertThat(pace.isResting(9 * SECOND)).isFalse();
        pace.tryBeginRead(0);
        assertThat(pace.isResting(9 * SECOND)).isFalse();
        pace.endRead(100);

        assertThat(pace.isResting(SECOND - 1)).isFalse();
        assertThat(pace.isResting(SECOND)).isTrue();
    }

    private void readAt(long now, long version) {
        assertThat(pace.tryBeginRead(now)).isTrue();
        pace.endRead(version);
    }
}
