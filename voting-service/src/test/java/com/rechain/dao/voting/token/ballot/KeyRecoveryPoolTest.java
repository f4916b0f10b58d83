package com.rechain.dao.voting.token.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyRecoveryPoolTest {
    @Test
    void aFullBacklogRefusesUntilItHasRoomAgain() {
        KeyRecoveryPool pool = new KeyRecoveryPool();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        List<CompletableFuture<Boolean>> taken =
                Stream.generate(() -> pool.offer(released::join).orElseThrow())
                        .limit((long) KeyRecoveryPool.THREADS + KeyRecoveryPool.BACKLOG)
                        .toList();

        assertThat(pool.offer(() -> true)).isEmpty();

        released.complete(true);
        taken.forEach(CompletableFuture::join);
        assertThat(pool.offer(() -> true).orElseThrow().join()).isTrue();
        pool.stop();
    }
}
