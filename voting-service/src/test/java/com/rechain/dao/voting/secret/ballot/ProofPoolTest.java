package com.rechain.dao.voting.secret.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.voting.secret.election.SecretSettings;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProofPoolTest {
    private final ProofPool pool = new ProofPool(SecretSettings.of(), new SimpleMeterRegistry());
    private final UUID ada = UUID.randomUUID();
    private final UUID bob = UUID.randomUUID();

    @Test
    void aVoterHasOnePlaceHoweverMuchRoomThereIs() {
        assertThat(
                        List.of(
                                pool.tryReserve(ada, 3, false),
                                pool.tryReserve(ada, 3, false),
                                pool.tryReserve(bob, 3, false)))
                .containsExactly(true, false, true);
    }

    @Test
    void inTheLastMinuteTenThousandVotersHaveAPlaceBeyondTheBacklog() {
        assertThat(
                        IntStream.range(0, 10_000)
                                .allMatch(_ -> pool.tryReserve(UUID.randomUUID(), 6, true)))
                .isTrue();

        assertThat(List.of(pool.tryReserve(ada, 1, false), pool.tryReserve(bob, 1, true)))
                .containsExactly(false, false);
    }

    @Test
    void theBacklogCountsAnswersAndIsFreeAgainAfterwards() {
        assertThat(List.of(pool.tryReserve(ada, 99, false), pool.tryReserve(bob, 2, false)))
                .containsExactly(true, false);

        pool.release(ada, 99);

        assertThat(pool.tryReserve(bob, 100, false)).isTrue();
    }
}
