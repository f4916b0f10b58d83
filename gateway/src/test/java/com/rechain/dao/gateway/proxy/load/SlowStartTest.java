package com.rechain.dao.gateway.proxy.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class SlowStartTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final long MILLISECOND = Duration.ofMillis(1).toNanos();
    private static final Offset<Double> NEARLY = Offset.offset(0.02);

    private final AverageTime usual = new AverageTime();
    private final SlowStart start = new SlowStart(Duration.ofSeconds(10), usual);
    private final SlowStart other = new SlowStart(Duration.ofSeconds(10), usual);

    @Test
    void doesNotApplyToInstancesThatWereAlwaysThere() {
        assertThat(start.share(0)).isEqualTo(1);
    }

    @Test
    void growsLinearlyFromATenthWithoutResponsesToCompare() {
        start.begin(SECOND);

        assertThat(start.share(SECOND)).isEqualTo(0.1);
        assertThat(start.share(6 * SECOND)).isEqualTo(0.55, Offset.offset(1e-9));
        assertThat(start.share(11 * SECOND)).isEqualTo(1);
        assertThat(start.share(2 * SECOND)).isEqualTo(1);
    }

    @Test
    void canStartInTheFuture() {
        start.begin(5 * SECOND);

        assertThat(start.share(0)).isEqualTo(0.1);
    }

    @Test
    void givesAShareInProportionToTheSpeed() {
        respond(other, 2 * MILLISECOND);
        start.begin(0);

        respond(start, 100 * MILLISECOND);
        assertThat(start.share(SECOND)).isEqualTo(0.1);

        respond(start, 4 * MILLISECOND);
        assertThat(start.share(SECOND)).isEqualTo(0.5, NEARLY);

        respond(start, MILLISECOND);
        assertThat(start.share(SECOND)).isEqualTo(1);
    }

    @Test
    void forgetsTheSpeedBeforeARestart() {
        respond(other, MILLISECOND);
        start.begin(0);
        respond(start, 100 * MILLISECOND);

        start.begin(SECOND);

        assertThat(start.share(6 * SECOND)).isEqualTo(0.55, Offset.offset(1e-9));
    }

    @Test
    void slowResponsesDuringTheStartDoNotChangeTheUsualTime() {
        respond(other, MILLISECOND);
        start.begin(0);
        respond(start, SECOND);

        assertThat(usual.nanos()).isEqualTo(MILLISECOND, Offset.offset(1.0));
    }

    private static void respond(SlowStart instance, long nanos) {
        for (int i = 0; i < 200; i++) {
            instance.recordResponse(nanos);
        }
    }
}
