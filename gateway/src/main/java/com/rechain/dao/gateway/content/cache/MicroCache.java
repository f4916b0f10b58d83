package com.rechain.dao.gateway.content.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.RemovalCause;
import com.rechain.dao.gateway.content.cache.metric.CacheMetrics;
import com.rechain.dao.gateway.content.cache.metric.CacheResult;
import com.rechain.dao.gateway.content.cache.metric.CacheStatistics;
import com.rechain.dao.gateway.content.cache.purge.PurgeHistory;
import com.rechain.dao.gateway.content.cache.purge.PurgeTarget;
import com.rechain.dao.gateway.proxy.forward.Forwarder;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.header.AcceptedCodings;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.platform.problem.Problem;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.http.HttpHeaders;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's response cache. Stores public responses for about a second and fetches missing ones
 * once for all callers. A purge invalidates entries by tag. Shared by all event loops; never
 * blocks.
 */
public final class MicroCache implements PurgeTarget {
    private static final int MAX_RETRIES = 2;

    private final CacheConfig config;
    private final int largestBody;
    private final PurgeHistory purges = new PurgeHistory();
    private final CacheMetrics metrics;
    private final Cache<CacheKey, CacheEntry> entries;
    private final Map<CacheKey, CacheFetch> fetches = new ConcurrentHashMap<>();

    /**
     * @param routes all routes, for the metrics
     */
    public MicroCache(CacheConfig config, Collection<Route> routes, MeterRegistry registry) {
        this.config = config;
        this.largestBody = (int) config.largestBody().asLongValue();
        this.metrics = new CacheMetrics(registry, routes);
        this.entries =
                Caffeine.newBuilder()
                        .maximumWeight(config.size().asLongValue())
                        .weigher((CacheKey key, CacheEntry entry) -> entry.weight(key))
                        .expireAfter(Expiry.writing((CacheKey _, CacheEntry entry) -> life(entry)))
                        .evictionListener((_, _, cause) -> {
                            if (cause == RemovalCause.SIZE) {
                                metrics.recordEviction();
                            }
                        })
                        .executor(Runnable::run)
                        .build();
        Gauge.builder("dao.gateway.cache.entries", entries, Cache::estimatedSize)
                .register(registry);
        Gauge.builder("dao.gateway.cache.fetches", fetches, Map::size).register(registry);
        Gauge.builder("dao.gateway.cache.bytes", this, MicroCache::bytes).register(registry);
        Gauge.builder("dao.gateway.cache.hears", purges, p -> p.areReceived() ? 1 : 0)
                .register(registry);
    }

    /** Responds to {@code call} from the cache or through the service of {@code route}. */
    public void respond(Call call, Route route, Forwarder forwarder) {
        if (!config.enabled() || !CacheableRequests.isRead(call)) {
            forwarder.forward(call, route);
            return;
        }
        int codings =
                AcceptedCodings.variant(call.request().getHeader(HttpHeaders.ACCEPT_ENCODING));
        if (codings < 0 || !CacheableRequests.isShareable(call, route)) {
            forward(call, route, forwarder, CacheResult.BYPASS);
        } else {
            lookUp(new CacheKey(call.request().uri(), codings), call, route, forwarder);
        }
    }

    @Override
    public void purge(Collection<String> tags) {
        purges.purge(tags);
        metrics.recordPurge(tags.size());
    }

    @Override
    public void purgeAll() {
        purges.purgeAll();
        entries.invalidateAll();
        metrics.recordPurgeAll();
    }

    /** While purge messages may be missed, stale responses only replace errors. */
    @Override
    public void setPurgesReceived(boolean received) {
        purges.setReceived(received);
    }

    public CacheStatistics statistics() {
        entries.cleanUp();
        return new CacheStatistics(
                entries.estimatedSize(),
                bytes(),
                purges.count(),
                purges.areReceived(),
                metrics.reads());
    }

    CacheConfig config() {
        return config;
    }

    int largestBody() {
        return largestBody;
    }

    PurgeHistory purges() {
        return purges;
    }

    CacheMetrics metrics() {
        return metrics;
    }

    boolean isUsableOnError(CachedResponse previous) {
        return previous.isUsableOnError(System.nanoTime()) && !previous.isOutdated(purges);
    }

    /** Stores {@code response}, unless it was purged while it was fetched. */
    void store(CacheKey key, CachedResponse response) {
        if (!response.isOutdated(purges)) {
            entries.put(key, response);
        }
    }

    /** For a while, requests for {@code key} go straight to the service. */
    void rememberNotCacheable(CacheKey key) {
        entries.put(key, new CacheEntry.NotCacheable(config.passFor().toNanos()));
    }

    void removeFetch(CacheKey key, CacheFetch fetch) {
        fetches.remove(key, fetch);
    }

    /** Sends {@code response} if it reflects all purges before the request; else fetches again. */
    void send(WaitingRequest request, CachedResponse response, CacheResult result) {
        if (request.purgesBefore() == response.purgesBefore() || !response.isOutdated(purges)) {
            send(request.call(), request.route(), response, result);
        } else if (request.retries() < MAX_RETRIES) {
            fetch(request.retry(purges.count()), null);
        } else {
            forward(request, CacheResult.IMPATIENT);
        }
    }

    void forward(WaitingRequest request, CacheResult result) {
        forward(request.call(), request.route(), request.forwarder(), result);
    }

    void sendProblem(WaitingRequest request, Problem problem) {
        metrics.count(request.route(), CacheResult.MISS);
        GatewayResponses.sendProblem(request.call(), problem);
    }

    void relay(WaitingRequest request, Consumer<Call> relay) {
        recordResult(request.call(), request.route(), CacheResult.MISS);
        relay.accept(request.call());
    }

    private void lookUp(CacheKey key, Call call, Route route, Forwarder forwarder) {
        long now = System.nanoTime();
        switch (entries.getIfPresent(key)) {
            case null ->
                    fetch(WaitingRequest.of(key, call, route, forwarder, purges.count()), null);
            case CacheEntry.NotCacheable _ -> forward(call, route, forwarder, CacheResult.PASS);
            case CachedResponse stored -> {
                boolean outdated = stored.isOutdated(purges);
                if (outdated
                        || CacheableRequests.demandsRevalidation(call)
                        || !isUsable(stored, now)) {
                    WaitingRequest request =
                            WaitingRequest.of(key, call, route, forwarder, purges.count());
                    fetch(request, outdated ? null : stored);
                } else if (stored.isFresh(now)) {
                    send(call, route, stored, CacheResult.HIT);
                } else {
                    send(call, route, stored, CacheResult.STALE);
                    refresh(key, call, route, forwarder, stored);
                }
            }
        }
    }

    private boolean isUsable(CachedResponse stored, long now) {
        return stored.isFresh(now) || purges.areReceived() && stored.isUsableWhileFetching(now);
    }

    /** Lets {@code request} wait for a fetch that is running, or starts one. */
    private void fetch(WaitingRequest request, @Nullable CachedResponse previous) {
        CacheFetch own = new CacheFetch(this, request.key(), request.route(), request, previous);
        CacheFetch joined =
                fetches.compute(
                        request.key(),
                        (_, running) -> running != null && running.join(request) ? running : own);
        request.call().end().ifCutOff(joined::callerDisconnected);
        if (joined == own) {
            own.start(request.call(), request.forwarder());
        }
    }

    /** Replaces a stale response that has already been sent, unless a fetch is running. */
    private void refresh(
            CacheKey key, Call call, Route route, Forwarder forwarder, CachedResponse previous) {
        if (fetches.containsKey(key)) {
            return;
        }
        CacheFetch own = new CacheFetch(this, key, route, null, previous);
        if (fetches.putIfAbsent(key, own) == null) {
            own.start(call, forwarder);
        }
    }

    private void send(Call call, Route route, CachedResponse response, CacheResult result) {
        metrics.count(route, result);
        long now = System.nanoTime();
        CharSequence field =
                result == CacheResult.STALE || result == CacheResult.STAND_IN
                        ? result.headerValue(response.secondsStale(now))
                        : result.headerValue();
        PreparedResponses.write(call, response, field, now);
    }

    private void forward(Call call, Route route, Forwarder forwarder, CacheResult result) {
        recordResult(call, route, result);
        forwarder.forward(call, route);
    }

    private void recordResult(Call call, Route route, CacheResult result) {
        metrics.count(route, result);
        call.response().headers().set(PreparedResponses.CACHE_STATUS, result.headerValue());
    }

    private long bytes() {
        return entries.policy().eviction().orElseThrow().weightedSize().orElse(0);
    }

    private static Duration life(CacheEntry entry) {
        return Duration.ofNanos(Math.max(1, entry.lifeNanos()));
    }
}
