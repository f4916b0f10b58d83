package com.rechain.dao.user.spaces.voting.delegation.ranking;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.storage.replica.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SerializedLoaderTest {
    private static final int WAITING = 20;

    private final AtomicLong time = new AtomicLong(1);
    private final AtomicInteger loads = new AtomicInteger();

    @Test
    void waitingCallersShareTheNextLoad() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        SerializedLoader<String, Long> loader =
                new SerializedLoader<>((_, _) -> {
                    long seen = time.get();
                    loads.incrementAndGet();
                    begun.countDown();
                    uninterrupted(mayEnd);
                    return new Versioned<>(seen, Optional.of(seen));
                });

        List<Future<Versioned<Optional<Long>>>> results = new ArrayList<>();
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            results.add(callers.submit(() -> loader.load("key", 0)));
            begun.await();
            // The key is invalidated again and again while the first load is running.
            for (int i = 0; i < WAITING; i++) {
                long required = time.getAndIncrement();
                results.add(callers.submit(() -> loader.load("key", required)));
            }
            mayEnd.countDown();
        }

        assertThat(loads).hasValue(2);
        assertThat(results.getFirst().resultNow().version()).isEqualTo(1);
        assertThat(results.subList(1, results.size()))
                .allSatisfy(
                        result -> assertThat(result.resultNow().version()).isEqualTo(time.get()));
    }

    @Test
    void anotherKeyOrANewerVersionIsLoaded() {
        SerializedLoader<String, String> loader =
                new SerializedLoader<>((key, required) -> {
                    loads.incrementAndGet();
                    return new Versioned<>(required + 1, Optional.of(key));
                });

        assertThat(loader.load("a", 5).value()).contains("a");
        assertThat(loader.load("b", 5).value()).contains("b");
        assertThat(loader.load("a", 5).value()).contains("a");
        int before = loads.get();
        assertThat(loader.load("a", 6).version()).isEqualTo(7);

        assertThat(loads.get() - before).isEqualTo(1);
    }

    private static void uninterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
