package com.rechain.dao.platform.storage.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClockBoundsTest {
    private static final long SECOND = 1_000_000_000;

    private final ClockBounds bounds = new ClockBounds(0, 0, 2_000_000);

    @Test
    void theBoundsAreARoundTripApartAndWidenWithTime() {
        bounds.add(0, 500_000, 300_000);

        assertThat(List.of(bounds.earliest(300_000), bounds.latest(300_000)))
                .containsExactly(499_999L, 500_302L);
        assertThat(List.of(bounds.earliest(SECOND + 300_000), bounds.latest(SECOND + 300_000)))
                .containsExactly(1_499_899L, 1_500_402L);
    }

    @Test
    void aSlowReadingDoesNotWidenThem() {
        bounds.add(0, 500_000, 300_000);

        bounds.add(SECOND, 1_600_000, 2 * SECOND);

        assertThat(bounds.latest(2 * SECOND) - bounds.earliest(2 * SECOND)).isLessThan(1_000);
    }

    @Test
    void aClockThatWasSetReplacesThem() {
        bounds.add(0, 500_000, 300_000);

        bounds.add(SECOND, 90_000_000, SECOND + 300_000);

        assertThat(bounds.earliest(SECOND + 300_000)).isEqualTo(89_999_999);
    }
}
