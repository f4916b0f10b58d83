package com.rechain.dao.platform.background.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.runtime.ShutdownEvent;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class DueWorkTest {
    private final DueWork work = new DueWork(null, Clock.systemUTC());
    private int steps;

    @Test
    void aStepIsRepeatedUntilNothingIsLeft() {
        work.drain(() -> ++steps < 3);

        assertThat(steps).isEqualTo(3);
    }

    @Test
    void noStepBeginsOnceTheServiceStops() {
        work.drain(() -> {
            work.stop(new ShutdownEvent());
            return ++steps < 3;
        });

        assertThat(steps).isEqualTo(1);
    }
}
