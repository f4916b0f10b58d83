package com.rechain.dao.platform.cache.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.cache.spec.CacheEntry;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.storage.replica.Versioned;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LocalTierTest {
    @Test
    void anEntryOutlivesItsTimeOnlyIfEveryLaterInvalidationWasHeard() {
        AtomicLong completeSince = new AtomicLong(9);
        LocalTier<String, String> tier =
                new LocalTier<>(
                        CacheSpec.<String, String>named("kept")
                                .keyedBy("a name", text -> text)
                                .holding("a text", 1)
                                .expiringAfter(Duration.ofMinutes(1))
                                .keptUnderLease()
                                .limitedToBytes(1 << 20)
                                .taggedBy(List::of)
                                .loadedBy((_, _) -> new Versioned<>(0, Optional.empty()))
                                .build(),
                        new TagInvalidationTimes(),
                        completeSince::get);
        long longAgo = System.nanoTime() - Duration.ofMinutes(2).toNanos();
        tier.put("old", new CacheEntry<>(10, "old", 1, longAgo), tier.epoch());
        tier.put("new", new CacheEntry<>(10, "new", 1), tier.epoch());
        assertThat(tier.find("old")).isNotNull();

        completeSince.set(10);

        assertThat(tier.find("old")).isNull();
        assertThat(tier.find("new")).isNotNull();
    }

    private final TagInvalidationTimes stamps = new TagInvalidationTimes();

    @Test
    void anEntryIsFoundUntilOneOfItsTagsIsInvalidated() {
        LocalTier<String, String> tier =
                new LocalTier<>(spec(1 << 20), stamps, () -> Long.MAX_VALUE);
        tier.put("a", entry(10), tier.epoch());
        tier.put("b", entry(10), tier.epoch());

        assertThat(invalidate(tier, "one:a", 20)).isOne();
        assertThat(tier.find("a")).isNull();
        assertThat(tier.find("b")).isNotNull();

        assertThat(invalidate(tier, "all", 20)).isOne();
        assertThat(tier.find("b")).isNull();
    }

    @Test
    void aNewerEntryOutlivesAnOlderInvalidation() {
        LocalTier<String, String> tier =
                new LocalTier<>(spec(1 << 20), stamps, () -> Long.MAX_VALUE);
        tier.put("a", entry(30), tier.epoch());

        assertThat(invalidate(tier, "one:a", 20)).isZero();
        assertThat(tier.find("a")).isNotNull();
    }

    @Test
    void loadsThatBeganBeforeAnInvalidationOrAGapAreNotCached() {
        LocalTier<String, String> tier =
                new LocalTier<>(spec(1 << 20), stamps, () -> Long.MAX_VALUE);
        long before = tier.epoch();
        invalidate(tier, "all", 20);
        tier.put("a", entry(20), before);
        assertThat(tier.find("a")).isNull();

        tier.clear();
        tier.put("a", entry(30), before);
        assertThat(tier.find("a")).isNull();
        tier.put("a", entry(30), tier.epoch());
        assertThat(tier.find("a")).isNotNull();
    }

    @Test
    void itsSizeIsLimited() {
        LocalTier<String, String> tier =
                new LocalTier<>(spec(100_000), stamps, () -> Long.MAX_VALUE);
        for (int i = 0; i < 1_000; i++) {
            tier.put("k" + i, new CacheEntry<>(10, "v", 1_000), tier.epoch());
        }
        tier.entries().cleanUp();

        assertThat(tier.bytes()).isBetween(50_000L, 100_000L);
        assertThat(tier.entries().stats().evictionCount()).isGreaterThan(900);
    }

    @Test
    void noOldEntrySurvivesARaceOfLoadsAndInvalidations() throws InterruptedException {
        LocalTier<String, String> tier =
                new LocalTier<>(spec(1 << 20), stamps, () -> Long.MAX_VALUE);
        AtomicBoolean over = new AtomicBoolean();
        Thread loader =
                Thread.ofVirtual()
                        .start(() -> {
                            while (!over.get()) {
                                long version = ThreadLocalRandom.current().nextLong(1, 5_000);
                                tier.put("a", entry(version), tier.epoch());
                            }
                        });
        for (long version = 1; version < 5_000; version++) {
            invalidate(tier, "all", version);
        }
        over.set(true);
        loader.join();

        // If an older entry had been stored, it would be missing in the index of its tag.
        assertThat(tier.find("a")).isNull();
    }

    private int invalidate(LocalTier<String, String> tier, String tag, long version) {
        stamps.recordInvalidation(tag, version);
        return tier.invalidate(tag, version);
    }

    private static CacheEntry<String> entry(long version) {
        return new CacheEntry<>(version, "v", 100);
    }

    private static CacheSpec<String, String> spec(long bytes) {
        return CacheSpec.<String, String>named("trial")
                .keyedBy("a key", text -> text)
                .holding("a value", 100)
                .expiringAfter(Duration.ofMinutes(1))
                .limitedToBytes(bytes)
                .taggedBy(key -> List.of("one:" + key, "all"))
                .loadedBy((_, _) -> new Versioned<>(1, Optional.of("v")))
                .build();
    }
}
