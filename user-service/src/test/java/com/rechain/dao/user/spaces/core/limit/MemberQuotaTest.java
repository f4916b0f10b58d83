package com.rechain.dao.user.spaces.core.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** When the members of a space need not be counted again. */
class MemberQuotaTest {
    private static final UUID SPACE = new UUID(0, 1);
    private static final Instant NOW = Instant.parse("2026-12-24T18:00:00Z");

    private final MemberQuota places = new MemberQuota();

    @Test
    void aShareOfTheFreePlacesIsGivenAway() {
        assertThat(places.tryTakeSlot(SPACE, 5_000, NOW)).isFalse();

        places.reserveShare(SPACE, 5_000, 4_800, NOW);

        assertThat(places.tryTakeSlot(SPACE, 5_000, NOW)).isTrue();
        assertThat(places.tryTakeSlot(SPACE, 5_000, NOW)).isTrue();
        assertThat(places.tryTakeSlot(SPACE, 5_000, NOW)).isFalse();
    }

    @Test
    void nearTheLimitTheMembersAreCountedEachTime() {
        places.reserveShare(SPACE, 5_000, 4_901, NOW);

        assertThat(places.tryTakeSlot(SPACE, 5_000, NOW)).isFalse();
    }

    @Test
    void smallSpacesAreCountedEachTime() {
        places.reserveShare(SPACE, 5_000, 999, NOW);

        assertThat(places.tryTakeSlot(SPACE, 5_000, NOW)).isFalse();
    }

    @Test
    void aShareEndsAfterAMinuteAndWithItsLimit() {
        places.reserveShare(SPACE, 5_000, 1_000, NOW);
        assertThat(places.tryTakeSlot(SPACE, 5_000, NOW.plusSeconds(60))).isFalse();

        places.reserveShare(SPACE, 5_000, 1_000, NOW);
        assertThat(places.tryTakeSlot(SPACE, 1_000, NOW)).isFalse();
    }
}
