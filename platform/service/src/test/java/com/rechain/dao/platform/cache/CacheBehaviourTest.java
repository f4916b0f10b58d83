package com.rechain.dao.platform.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.cache.local.TagInvalidationTimes;
import com.rechain.dao.platform.cache.spec.BatchLoader;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.storage.replica.Versioned;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Measures how many reads the cache answers, on a small model of the expected traffic. */
class CacheBehaviourTest {
    private static final int KEYS = 1_000;
    private static final int WARM_UP = 50_000;
    private static final int READS = 500_000;
    private static final int BYTES = 1_000;

    private final TagInvalidationTimes stamps = new TagInvalidationTimes();
    private final Random random = new Random(20_260_101);
    private final double[] cumulative = zipf(KEYS);
    private long now = 1_000_000;
    private int loads;

    @Test
    void withOnePercentWritesNinetyNinePercentOfReadsNeedNoLoad() {
        TieredCache<Integer, Long> cache = cache((long) KEYS * BYTES * 2);
        run(cache, WARM_UP, Integer.MAX_VALUE);
        loads = 0;

        int writes = run(cache, READS, 100);

        assertThat(loads).isLessThanOrEqualTo(writes);
        assertThat(1 - (double) loads / READS).isGreaterThanOrEqualTo(0.99);
    }

    @Test
    void withSpaceForATenthTheMostReadTenthStays() {
        TieredCache<Integer, Long> cache = cache((long) KEYS * (BYTES + 256) / 10);
        run(cache, WARM_UP, Integer.MAX_VALUE);
        loads = 0;

        run(cache, READS, 100);

        // The share of reads of the hundred most-read keys of a thousand: H(100) / H(1000) = 0.69.
        assertThat(1 - (double) loads / READS).isGreaterThan(0.60);
    }

    @Test
    void readersWhoLackTheSameKeysShareOneLoad() throws InterruptedException {
        TieredCache<Integer, Long> cache = cache((long) KEYS * BYTES);
        CompletableFuture<Map<Integer, Long>> database = new CompletableFuture<>();
        AtomicInteger batches = new AtomicInteger();
        BatchLoader<Integer, Long> loader =
                (_, _) -> {
                    batches.incrementAndGet();
                    return new Versioned<>(now, database.join());
                };
        List<List<Long>> answers = new CopyOnWriteArrayList<>();
        List<Thread> readers = new ArrayList<>();

        for (List<Integer> keys : List.of(List.of(1, 2), List.of(2, 1))) {
            Thread reader =
                    Thread.startVirtualThread(() ->
                            answers.add(
                                    List.copyOf(
                                            cache.getAll(keys, 0, _ -> true, loader).values())));
            await().until(() -> reader.getState() == Thread.State.WAITING);
            readers.add(reader);
        }
        database.complete(Map.of(1, 10L, 2, 20L));
        for (Thread reader : readers) {
            reader.join();
        }

        assertThat(batches).hasValue(1);
        assertThat(answers).containsExactlyInAnyOrder(List.of(10L, 20L), List.of(20L, 10L));
    }

    @Test
    void theStatisticsAreTotalsWhenMetersCountByInterval() {
        TieredCache<Integer, Long> cache = cache((long) KEYS * BYTES);

        List.of(1, 1, 1, 1, 2).forEach(cache::get);

        var reads = cache.statistics(List.of()).reads();
        assertThat(List.of(reads.hits(), reads.misses(), reads.loads()))
                .containsExactly(3L, 2L, 2L);
        assertThat(reads.meanLoadMillis()).isPositive();
    }

    /**
     * Reads {@code reads} times, with a write after every {@code writeEvery} reads. Returns the
     * number of writes.
     */
    private int run(TieredCache<Integer, Long> cache, int reads, int writeEvery) {
        int writes = 0;
        for (int i = 1; i <= reads; i++) {
            now++;
            if (i % writeEvery == 0) {
                int key = next();
                stamps.recordInvalidation("key:" + key, now);
                cache.invalidate("key:" + key, now);
                now++;
                writes++;
            }
            cache.get(next());
        }
        return writes;
    }

    private TieredCache<Integer, Long> cache(long bytes) {
        return new TieredCache<>(
                CacheSpec.<Integer, Long>named("trial")
                        .keyedBy("a rank", Integer::valueOf)
                        .holding("when it was loaded", BYTES)
                        .expiringAfter(Duration.ofHours(1))
                        .limitedToBytes(bytes)
                        .taggedBy(key -> List.of("key:" + key))
                        .loadedBy((_, _) -> {
                            loads++;
                            return new Versioned<>(now, Optional.of(now));
                        })
                        .build(),
                Optional.empty(),
                stamps,
                () -> Long.MAX_VALUE,
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                new SimpleMeterRegistry(Map.of("simple.mode", "step")::get, new MockClock()));
    }

    private int next() {
        double at = random.nextDouble() * cumulative[KEYS - 1];
        int low = 0;
        int high = KEYS - 1;
        while (low < high) {
            int middle = (low + high) / 2;
            if (cumulative[middle] < at) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static double[] zipf(int keys) {
        double[] sums = new double[keys];
        double sum = 0;
        for (int rank = 1; rank <= keys; rank++) {
            sum += 1.0 / rank;
            sums[rank - 1] = sum;
        }
        return sums;
    }
}
