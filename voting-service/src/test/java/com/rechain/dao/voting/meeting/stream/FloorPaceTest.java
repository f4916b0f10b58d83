package com.rechain.dao.voting.meeting.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class FloorPaceTest {
    private final FloorPace pace = new FloorPace(Duration.ofNanos(10), Duration.ofNanos(50), 0);

    @Test
    void movesOfTheMeetingAreNotThrottled() {
        assertThat(pace.counts(1, true, true)).isTrue();
        assertThat(pace.counts(2, true, true)).isTrue();
    }

    @Test
    void aBallotWithinThePauseIsCountedAtItsEnd() {
        assertThat(pace.counts(3, false, true)).isFalse();
        assertThat(pace.untilCounts(3)).isEqualTo(7);
        assertThat(pace.counts(10, false, false)).isTrue();
    }

    @Test
    void anOpeningIsSentOnceItIsComplete() {
        pace.opening(30, true);
        assertThat(pace.counts(30, true, true)).isFalse();
        pace.opening(32, false);
        assertThat(pace.counts(32, true, true)).isTrue();
    }

    @Test
    void anOpeningThatHangsIsShownAfterThePause() {
        pace.opening(30, true);
        pace.opening(40, true);
        assertThat(pace.counts(40, true, false)).isTrue();
    }

    @Test
    void aQuietMeetingIsReadAgainAfterTheRefresh() {
        assertThat(pace.counts(49, false, false)).isFalse();
        assertThat(pace.counts(50, false, false)).isTrue();
    }
}
