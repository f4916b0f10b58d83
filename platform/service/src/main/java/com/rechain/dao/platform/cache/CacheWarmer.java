package com.rechain.dao.platform.cache;

import com.rechain.dao.platform.cache.local.CacheStatistics.HotKey;
import com.rechain.dao.platform.cache.redis.SharedHotKeys;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;

/**
 * Loads the most-read keys in advance: at the start and after a flush. It pauses between loads, so
 * that the database stays free for requests. Nothing waits for it.
 */
@ApplicationScoped
public class CacheWarmer {
    private static final Logger LOG = Logger.getLogger(CacheWarmer.class);
    private static final Duration PUBLISH_EVERY = Duration.ofSeconds(10);
    private static final long PAUSE_NANOS = Duration.ofMillis(5).toNanos();
    private static final int MAX_FAILURES = 3;

    private final CacheRegistry caches;
    private final SharedHotKeys hotKeys;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("cache-warmer").factory());

    CacheWarmer(CacheRegistry caches, SharedHotKeys hotKeys) {
        this.caches = caches;
        this.hotKeys = hotKeys;
    }

    void start(@Observes @Priority(Interceptor.Priority.LIBRARY_AFTER) StartupEvent event) {
        caches.afterFlush(this::warmLater);
        caches.all().forEach(this::warmLater);
        long millis = PUBLISH_EVERY.toMillis();
        timer.scheduleWithFixedDelay(
                this::publishReadCounts, millis, millis, TimeUnit.MILLISECONDS);
    }

    void stop(@Observes ShutdownEvent event) {
        timer.shutdownNow();
    }

    /** Adds the recent reads of this process to the counts of all instances. */
    void publishReadCounts() {
        try {
            for (TieredCache<?, ?> cache : caches.all()) {
                hotKeys.add(caches.redisKeys(), cache.spec().name(), cache.drainHotKeys());
            }
        } catch (RuntimeException e) {
            LOG.warnf("Failed to count the most-read cache keys; will retry: %s", e.toString());
        }
    }

    /** The most-read keys of the cache {@code name}, in descending order. */
    public List<String> mostRead(String name, int limit) {
        return caches.find(name).stream()
                .flatMap(cache -> hottest(cache, limit).stream())
                .map(HotKey::key)
                .toList();
    }

    List<HotKey> hottest(TieredCache<?, ?> cache, int limit) {
        return limit == 0
                ? List.of()
                : hotKeys.mostRead(caches.redisKeys(), cache.spec().name(), limit);
    }

    void warmLater(TieredCache<?, ?> cache) {
        if (cache.spec().warmed() > 0 && !timer.isShutdown()) {
            timer.execute(() -> warm(cache));
        }
    }

    /** Loads the most-read keys of {@code cache}. Returns how many were loaded. */
    int warm(TieredCache<?, ?> cache) {
        int loaded = 0;
        int failures = 0;
        for (HotKey hot : hottest(cache, cache.spec().warmed())) {
            if (timer.isShutdown() || failures == MAX_FAILURES) {
                break;
            }
            try {
                cache.warm(hot.key());
                loaded++;
            } catch (RuntimeException e) {
                failures++;
                LOG.debugf(
                        "Failed to load %s in advance; the first read will load it: %s",
                        hot.key(), e.toString());
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return loaded;
    }
}
