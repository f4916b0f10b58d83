package com.rechain.dao.user.identity.login.throttle;

import com.github.benmanes.caffeine.cache.Ticker;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.redis.client.Command;
import io.vertx.mutiny.redis.client.Redis;
import io.vertx.mutiny.redis.client.RedisConnection;
import io.vertx.mutiny.redis.client.Request;
import io.vertx.mutiny.redis.client.Response;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;

/**
 * Counts attempts for the rate limits in Redis, shared by all instances. Each attempt has a random
 * number, and Redis keeps a set of these numbers per key. So a rollback is idempotent, even if the
 * request is repeated or the response to the count was lost.
 *
 * <p>After a failure, Redis is skipped for one second, so an outage costs one timeout per second
 * and not one per sign-in. Unconfirmed deletes are retried later: otherwise a successful sign-in
 * would still count as a failure.
 */
@ApplicationScoped
class RedisAttemptCounter {
    private static final Logger LOG = Logger.getLogger(RedisAttemptCounter.class);
    private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final String PREFIX = "dao:user-service:attempts:";

    // The first attempt starts the window. The set stops growing at the limit, because all further
    // attempts are refused anyway.
    private static final String ADD_SCRIPT =
            """
            local before = redis.call('SCARD', KEYS[1])
            if before < tonumber(ARGV[2]) then redis.call('SADD', KEYS[1], ARGV[1]) end
            if before == 0 then redis.call('PEXPIRE', KEYS[1], ARGV[3]) end
            return {before + 1, redis.call('PTTL', KEYS[1])}\
            """;

    private final Redis redis;
    private final Duration timeout;
    private final UnconfirmedDeletes unconfirmed;
    private final AtomicLong pausedUntilNanos = new AtomicLong(System.nanoTime());

    RedisAttemptCounter(Redis redis, LoginConfig config) {
        this.redis = redis;
        timeout = config.redisTimeout();
        unconfirmed = new UnconfirmedDeletes(config.window(), Ticker.systemTicker());
    }

    /** Counts {@code attempt} under each limit's key; empty if Redis does not answer. */
    Optional<List<AttemptCount>> add(long attempt, List<AttemptLimit> limits, Duration window) {
        retryDeletes();
        List<Optional<Response>> responses =
                send(limits.stream().map(limit -> addRequest(attempt, limit, window)).toList());
        return responses.contains(Optional.<Response>empty())
                ? Optional.empty()
                : Optional.of(
                        responses.stream()
                                .flatMap(Optional::stream)
                                .map(RedisAttemptCounter::count)
                                .toList());
    }

    /** Deletes attempts, now or as soon as Redis answers again. */
    void delete(List<AttemptDelete> deletes) {
        List<Optional<Response>> responses = sendDeletes(deletes);
        for (int i = 0; i < deletes.size(); i++) {
            if (responses.get(i).isEmpty()) {
                unconfirmed.add(deletes.get(i));
            }
        }
    }

    private void retryDeletes() {
        if (unconfirmed.isEmpty() || isPaused()) {
            return;
        }
        Map<AttemptDelete, Long> pending = unconfirmed.takeAll();
        List<AttemptDelete> sent = List.copyOf(pending.keySet());
        List<Optional<Response>> responses = sendDeletes(sent);
        for (int i = 0; i < sent.size(); i++) {
            if (responses.get(i).isPresent()) {
                pending.remove(sent.get(i));
            }
        }
        pending.forEach(unconfirmed::putBack);
    }

    private List<Optional<Response>> sendDeletes(List<AttemptDelete> deletes) {
        return send(deletes.stream().map(RedisAttemptCounter::deleteRequest).toList());
    }

    private static Request addRequest(long attempt, AttemptLimit limit, Duration window) {
        return Request.cmd(Command.EVAL)
                .arg(ADD_SCRIPT)
                .arg(1)
                .arg(PREFIX + limit.key())
                .arg(attempt)
                .arg(limit.limit())
                .arg(window.toMillis());
    }

    private static Request deleteRequest(AttemptDelete delete) {
        String key = PREFIX + delete.key();
        OptionalLong attempt = delete.attempt();
        return attempt.isPresent()
                ? Request.cmd(Command.SREM).arg(key).arg(attempt.getAsLong())
                : Request.cmd(Command.DEL).arg(key);
    }

    private static AttemptCount count(Response response) {
        return new AttemptCount(
                response.get(0).toLong(), Duration.ofMillis(Math.max(1, response.get(1).toLong())));
    }

    /** Whether Redis is being skipped after a recent failure. */
    boolean isPaused() {
        return System.nanoTime() - pausedUntilNanos.get() < 0;
    }

    /** The response to each of {@code requests}; empty where Redis gave none. */
    private List<Optional<Response>> send(List<Request> requests) {
        List<Optional<Response>> responses = noResponses(requests);
        if (isPaused() || requests.isEmpty()) {
            return responses;
        }
        long end = System.nanoTime() + timeout.toNanos();
        try {
            // Not cancelled on timeout: a late connection must still go back to the pool.
            responses =
                    redis.connect()
                            .flatMap(connection -> send(connection, requests, end))
                            .subscribeAsCompletionStage()
                            .get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException | RuntimeException e) {
            LOG.debugf(
                    "Redis did not answer; sign-in attempts are counted in this process for a second: %s",
                    e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (responses.contains(Optional.<Response>empty())) {
            pausedUntilNanos.set(System.nanoTime() + PAUSE_NANOS);
        }
        return responses;
    }

    /**
     * Pipelines the requests, because all callers share a few connections. Sends nothing after
     * {@code end}: by then the caller may have sent a delete for the same attempt, and this request
     * would arrive after it.
     */
    private static Uni<List<Optional<Response>>> send(
            RedisConnection connection, List<Request> requests, long end) {
        if (System.nanoTime() - end >= 0) {
            return connection.close().replaceWith(noResponses(requests));
        }
        List<Uni<Optional<Response>>> sent =
                requests.stream()
                        .map(request ->
                                connection
                                        .send(request)
                                        .map(Optional::ofNullable)
                                        .onFailure()
                                        .recoverWithItem(Optional.<Response>empty()))
                        .toList();
        return Uni.join().all(sent).andFailFast().onTermination().call(connection::close);
    }

    private static List<Optional<Response>> noResponses(List<Request> requests) {
        return Collections.nCopies(requests.size(), Optional.empty());
    }
}
