package com.rechain.dao.gateway.admission.rate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AccountConcurrencyLimitTest {
    private final AccountConcurrencyLimit turns = new AccountConcurrencyLimit(1);
    private final UUID ada = UUID.randomUUID();
    private final List<Integer> gone = new ArrayList<>();

    @Test
    void sixGoAtOnceAndTheOthersInTheirOrder() {
        enter(8);
        assertThat(gone).containsExactly(0, 1, 2, 3, 4, 5);
        assertThat(turns.enter(UUID.randomUUID(), () -> {})).isTrue();

        turns.leave(ada);

        assertThat(gone).endsWith(5, 6);
        assertThat(turns.pauseNanos(ada, 1_000)).isZero();
    }

    @Test
    void aFloodGoesOneAtATimeWithPausesUntilNoneWaits() {
        enter(AccountConcurrencyLimit.MAX_RUNNING + AccountConcurrencyLimit.FLOOD_THRESHOLD);
        assertThat(turns.pauseNanos(ada, 1_000)).isEqualTo(9_000);

        leave(AccountConcurrencyLimit.MAX_RUNNING);
        assertThat(gone).hasSize(AccountConcurrencyLimit.MAX_RUNNING + 1);

        leave(AccountConcurrencyLimit.FLOOD_THRESHOLD - 1);
        assertThat(gone)
                .hasSize(
                        AccountConcurrencyLimit.MAX_RUNNING
                                + AccountConcurrencyLimit.FLOOD_THRESHOLD)
                .isSorted();
        assertThat(turns.pauseNanos(ada, 1_000)).isZero();
        leave(1);
        gone.clear();
        enter(7);
        assertThat(gone).hasSize(6);
    }

    @Test
    void onlySoManyMayWait() {
        enter(AccountConcurrencyLimit.MAX_RUNNING + AccountConcurrencyLimit.MAX_WAITING - 1);
        assertThat(turns.isFull(ada)).isFalse();

        enter(1);

        assertThat(turns.isFull(ada)).isTrue();
    }

    private void enter(int requests) {
        for (int i = 0; i < requests; i++) {
            int number = i;
            if (turns.enter(ada, () -> gone.add(number))) {
                gone.add(number);
            }
        }
    }

    private void leave(int requests) {
        IntStream.range(0, requests).forEach(_ -> turns.leave(ada));
    }
}
