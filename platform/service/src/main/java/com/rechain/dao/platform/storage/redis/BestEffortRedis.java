package com.rechain.dao.platform.storage.redis;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.vertx.mutiny.redis.client.Redis;
import io.vertx.mutiny.redis.client.Request;
import io.vertx.mutiny.redis.client.Response;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to Redis for callers that can work without it. A failure returns null instead of
 * an exception. After a failure, only one request per second tries Redis again, so an outage costs
 * one timeout per second and not one per request.
 */
@ApplicationScoped
public class BestEffortRedis {
    private static final Logger LOG = Logger.getLogger(BestEffortRedis.class);
    private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Redis redis;
    private final Duration timeout;
    private final AtomicLong nextTryNanos = new AtomicLong();
    private final Timer answered;
    private final Timer failed;
    private volatile boolean unavailable;

    public BestEffortRedis(
            Redis redis,
            MeterRegistry metrics,
            @ConfigProperty(name = "dao.cache.redis-timeout", defaultValue = "PT0.1S")
                    Duration timeout) {
        this.redis = redis;
        this.timeout = timeout;
        answered = metrics.timer("dao.redis.call", "outcome", "answered");
        failed = metrics.timer("dao.redis.call", "outcome", "failed");
    }

    /** The answer to {@code request}; null if Redis did not answer, or if the answer was null. */
    public @Nullable Response send(Request request) {
        if (unavailable && !mayTryAgain()) {
            return null;
        }
        long startedAt = System.nanoTime();
        try {
            return recordSuccess(startedAt, redis.send(request).await().atMost(timeout));
        } catch (RuntimeException e) {
            return recordFailure(startedAt, e);
        }
    }

    /**
     * Like {@link #send}, without blocking. The result always completes in time, and never with an
     * exception.
     */
    public CompletableFuture<@Nullable Response> sendLater(Request request) {
        if (unavailable && !mayTryAgain()) {
            return CompletableFuture.completedFuture(null);
        }
        long startedAt = System.nanoTime();
        return redis.send(request)
                .ifNoItem()
                .after(timeout)
                .fail()
                .subscribeAsCompletionStage()
                .handle((response, failure) ->
                        failure == null
                                ? recordSuccess(startedAt, response)
                                : recordFailure(startedAt, failure));
    }

    private @Nullable Response recordSuccess(long startedAt, @Nullable Response response) {
        answered.record(System.nanoTime() - startedAt, TimeUnit.NANOSECONDS);
        unavailable = false;
        return response;
    }

    private @Nullable Response recordFailure(long startedAt, Throwable failure) {
        nextTryNanos.set(System.nanoTime() + PAUSE_NANOS);
        unavailable = true;
        failed.record(System.nanoTime() - startedAt, TimeUnit.NANOSECONDS);
        LOG.debugf("Redis does not answer; not used for one second: %s", failure.toString());
        return null;
    }

    private boolean mayTryAgain() {
        long due = nextTryNanos.get();
        long now = System.nanoTime();
        return now - due >= 0 && nextTryNanos.compareAndSet(due, now + PAUSE_NANOS);
    }
}
