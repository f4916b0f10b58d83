package com.rechain.dao.notification.facts.copy;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.support.Events;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The time zone in which the votes of a space end follows its settings. */
@QuarkusTest
class SpaceTimeZonesIT {
    @Inject SpaceTimeZones clocks;

    private final UUID space = UUID.randomUUID();

    @Test
    void theNewestVersionOfTheSettingsCounts() {
        Events events = new Events();
        events.spaces().endsVotesIn(space, 2, "Asia/Tokyo");
        events.spaces().endsVotesIn(space, 1, "Europe/Vienna");
        awaitZone("Asia/Tokyo");

        events.spaces().endsVotesIn(space, 3, "America/Lima");
        awaitZone("America/Lima");

        clocks.store(space, 1, "Europe/Vienna");
        assertThat(clocks.timeZones(List.of(space))).containsEntry(space, "America/Lima");
    }

    private void awaitZone(String zone) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> zone.equals(clocks.timeZones(List.of(space)).get(space)));
    }
}
