package com.rechain.dao.voting.meeting.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MeetingUpdateThrottleTest {
    private final MeetingUpdateThrottle pace =
            new MeetingUpdateThrottle(Duration.ofNanos(10), Duration.ofNanos(50), 0);

    @Test
    void movesOfTheMeetingAreNotThrottled() {
        assertThat(pace.tryStartUpdate(1, true, true)).isTrue();
        assertThat(pace.tryStartUpdate(2, true, true)).isTrue();
    }

    @Test
    void aBallotWithinThePauseIsCountedAtItsEnd() {
        assertThat(pace.tryStartUpdate(3, false, true)).isFalse();
        assertThat(pace.nanosUntilCounts(3)).isEqualTo(7);
        assertThat(pace.tryStartUpdate(10, false, false)).isTrue();
    }

    @Test
    void anOpeningIsSentOnceItIsComplete() {
        pace.setOpening(30, true);
        assertThat(pace.tryStartUpdate(30, true, true)).isFalse();
        pace.setOpening(32, false);
        assertThat(pace.tryStartUpdate(32, true, true)).isTrue();
    }

    @Test
    void anOpeningThatHangsIsShownAfterThePause() {
        pace.setOpening(30, true);
        pace.setOpening(40, true);
        assertThat(pace.tryStartUpdate(40, true, false)).isTrue();
    }

    @Test
    void aQuietMeetingIsReadAgainAfterTheRefresh() {
        assertThat(pace.tryStartUpdate(49, false, false)).isFalse();
        assertThat(pace.tryStartUpdate(50, false, false)).isTrue();
    }
}
