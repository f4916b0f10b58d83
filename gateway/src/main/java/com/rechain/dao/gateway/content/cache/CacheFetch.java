package com.rechain.dao.gateway.content.cache;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.content.cache.metric.CacheResult;
import com.rechain.dao.gateway.proxy.forward.Forwarder;
import com.rechain.dao.gateway.proxy.forward.ResponseHandler;
import com.rechain.dao.gateway.proxy.forward.ServiceResponse;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.RequestHeaders;
import com.rechain.dao.gateway.request.http.header.AcceptedCodings;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.platform.problem.Problem;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a response once for all callers that request it at the same time. The fetch sends no
 * caller's headers, and is cancelled only when all callers have disconnected. It runs on the first
 * caller's event loop; the other callers join from their own.
 */
final class CacheFetch implements ResponseHandler, ServiceResponse.BodyCollector {
    private final MicroCache cache;
    private final CacheKey key;
    private final Route route;
    private final @Nullable CachedResponse previous;
    private final @Nullable WaitingRequest first;
    private final long purgesBefore;
    private final long startedAt = System.nanoTime();
    private final List<WaitingRequest> others = new ArrayList<>();
    private boolean closed;
    private @Nullable Runnable stopTimer;
    private @Nullable Runnable cancel;
    private @Nullable ServiceResponse response;
    private @Nullable ResponseLifetime freshness;

    /**
     * @param first the request that caused the fetch; null if it only refreshes a stale response
     * @param previous the old response, which the service may revalidate or which is sent on an
     *     error
     */
    CacheFetch(
            MicroCache cache,
            CacheKey key,
            Route route,
            @Nullable WaitingRequest first,
            @Nullable CachedResponse previous) {
        this.cache = cache;
        this.key = key;
        this.route = route;
        this.first = first;
        this.previous = previous;
        this.purgesBefore = cache.purges().count();
    }

    void start(Call call, Forwarder forwarder) {
        Vertx vertx = call.vertx();
        long timer = vertx.setTimer(cache.config().patience().toMillis(), _ -> releaseOthers());
        stopTimer = () -> vertx.cancelTimer(timer);
        cancel = forwarder.fetch(call, route, this);
    }

    /** Notes that a caller has disconnected, and cancels the fetch if it was the last one. */
    void callerDisconnected() {
        if (first != null) {
            first.context()
                    .runOnContext(_ -> {
                        if (closeIfAbandoned() && cancel != null) {
                            close();
                            cancel.run();
                        }
                    });
        }
    }

    /** Closes the fetch for new callers if all have disconnected; returns whether it did. */
    private synchronized boolean closeIfAbandoned() {
        boolean abandoned =
                !closed
                        && first != null
                        && first.isAbandoned()
                        && others.stream().allMatch(WaitingRequest::isAbandoned);
        closed |= abandoned;
        return abandoned;
    }

    /** Adds a request that waits for the response; returns false if it is too late for that. */
    synchronized boolean join(WaitingRequest request) {
        return !closed && others.add(request);
    }

    @Override
    public void writeHeaders(RequestHeaders headers, Call call, MultiMap to, long remaining) {
        headers.writeGatewayHeaders(call, to, remaining);
        to.set(HttpHeaders.ACCEPT_ENCODING, AcceptedCodings.field(key.codings()));
        if (previous != null && previous.hasEntityTag()) {
            to.set(HttpHeaders.IF_NONE_MATCH, previous.content().etag());
        }
    }

    @Override
    public void responded(ServiceResponse received) {
        int status = received.status();
        if (status == 304 && previous != null) {
            received.discard();
            finishRevalidation(
                    previous, ResponseLifetime.of(200, received.headers(), cache.config()));
        } else if (status >= 500 && previousReplacesError()) {
            received.discard();
            sendPrevious();
        } else {
            ResponseLifetime found =
                    ResponseLifetime.of(status, received.headers(), cache.config());
            freshness = found;
            response = received;
            if (found == null || declaresTooLargeBody(received.headers())) {
                relayUncached(status < 500, received::relayTo, received::cancel);
            } else {
                received.collect(cache.largestBody(), this);
            }
        }
    }

    @Override
    public void collected(Buffer body) {
        ServiceResponse received = response;
        ResponseLifetime lifetime = freshness;
        if (received != null && lifetime != null) {
            CachedResponse.Content content =
                    PreparedResponses.prepare(received.status(), received.headers(), body);
            finish(new CachedResponse(content, lifetime, System.nanoTime(), purgesBefore));
        }
    }

    @Override
    public void tooLarge(ServiceResponse.PartialBody body) {
        relayUncached(true, body::relayTo, body::cancel);
    }

    @Override
    public void interrupted() {
        String service = route.service().label();
        failed(
                GatewayProblem.BAD_GATEWAY.with(
                        service + " closed the connection before it had responded."));
    }

    @Override
    public void failed(Problem problem) {
        if (previousReplacesError()) {
            sendPrevious();
            return;
        }
        resumeAll(request -> cache.sendProblem(request, problem));
    }

    private void finishRevalidation(CachedResponse old, @Nullable ResponseLifetime lifetime) {
        if (lifetime == null) {
            resumeAll(request -> cache.forward(request, CacheResult.PASS));
        } else {
            finish(old.revalidated(lifetime, System.nanoTime(), purgesBefore));
        }
    }

    private void finish(CachedResponse fetched) {
        cache.store(key, fetched);
        cache.metrics().recordLoad(route, System.nanoTime() - startedAt);
        send(fetched, CacheResult.MISS, CacheResult.COLLAPSED);
    }

    private void sendPrevious() {
        if (previous != null) {
            send(previous, CacheResult.STAND_IN, CacheResult.STAND_IN);
        }
    }

    private void send(CachedResponse toAll, CacheResult forFirst, CacheResult forOthers) {
        resumeAll(request -> cache.send(request, toAll, request == first ? forFirst : forOthers));
    }

    /** Continues all waiting requests, each on its own event loop. */
    private void resumeAll(Consumer<WaitingRequest> action) {
        List<WaitingRequest> waiting = close();
        if (first != null) {
            first.resume(action);
        }
        waiting.forEach(request -> request.resume(action));
    }

    /** Streams the response to the first caller; the others send requests of their own. */
    private void relayUncached(boolean remember, Consumer<Call> relay, Runnable drop) {
        if (remember) {
            cache.rememberNotCacheable(key);
        }
        List<WaitingRequest> waiting = close();
        waiting.forEach(r -> r.resume(request -> cache.forward(request, CacheResult.PASS)));
        if (first == null) {
            drop.run();
        } else {
            cache.relay(first, relay);
        }
    }

    /** Forwards the joined requests that have waited too long. The first one keeps waiting. */
    private void releaseOthers() {
        for (WaitingRequest waiting : closeForOthers()) {
            waiting.resume(request -> cache.forward(request, CacheResult.IMPATIENT));
        }
    }

    private List<WaitingRequest> close() {
        if (stopTimer != null) {
            stopTimer.run();
        }
        return closeForOthers();
    }

    private List<WaitingRequest> closeForOthers() {
        List<WaitingRequest> waiting = takeOthers();
        // Called outside this lock to avoid a deadlock: joining locks the cache's map first.
        cache.removeFetch(key, this);
        return waiting;
    }

    private synchronized List<WaitingRequest> takeOthers() {
        closed = true;
        List<WaitingRequest> waiting = List.copyOf(others);
        others.clear();
        return waiting;
    }

    private boolean previousReplacesError() {
        return previous != null && cache.isUsableOnError(previous);
    }

    private boolean declaresTooLargeBody(MultiMap headers) {
        String length = headers.get(HttpHeaders.CONTENT_LENGTH);
        return length != null
                && (length.length() > 9 || Integer.parseInt(length) > cache.largestBody());
    }
}
