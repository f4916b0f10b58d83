package com.rechain.dao.gateway.admission.auth;

import com.rechain.dao.gateway.proxy.upstream.UpstreamInstance;
import com.rechain.dao.gateway.proxy.upstream.Upstreams;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.telemetry.OutageLog;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jose4j.lang.JoseException;

/**
 * Periodically fetches the keys that verify access tokens, and stores them in {@link
 * PublishedKeys}. Queries the ready instances of user-service round-robin; if none responds, the
 * last known keys stay valid.
 */
public final class KeyRefresh {
    private static final String PATH = "/.well-known/jwks.json";
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int MAX_WAIT_MILLIS = 60_000;

    private final Vertx vertx;
    private final Upstreams upstreams;
    private final PublishedKeys keys;
    private final AuthConfig config;
    private final HttpClient http;
    private final AtomicInteger roundRobinIndex = new AtomicInteger();
    private final AtomicLong lastUnknownKeyRefresh;
    private final Set<UpstreamInstance> failedInstances = ConcurrentHashMap.newKeySet();
    private final OutageLog outage =
            new OutageLog(KeyRefresh.class, "fetch the keys for access tokens");
    private volatile boolean stopped;

    public KeyRefresh(Vertx vertx, Upstreams upstreams, PublishedKeys keys, AuthConfig config) {
        this.vertx = vertx;
        this.upstreams = upstreams;
        this.keys = keys;
        this.config = config;
        this.http =
                vertx.createHttpClient(
                        new HttpClientOptions()
                                .setConnectTimeout(TIMEOUT_MILLIS)
                                .setDecoderInitialBufferSize(1024));
        this.lastUnknownKeyRefresh =
                new AtomicLong(System.nanoTime() - config.unknownKeyPause().toNanos());
    }

    /** Fetches the keys now and then periodically. */
    public void start() {
        keys.onUnknownKey(this::refreshForUnknownKey);
        vertx.setTimer(MAX_WAIT_MILLIS, _ -> keys.stopWaiting());
        refreshPeriodically();
    }

    public void stop() {
        stopped = true;
        http.close();
    }

    private void refreshPeriodically() {
        if (stopped) {
            return;
        }
        refresh()
                .onComplete(_ -> {
                    var pause = keys.loaded() ? config.refreshEvery() : config.firstLoadEvery();
                    vertx.setTimer(pause.toMillis(), _ -> refreshPeriodically());
                });
    }

    private void refreshForUnknownKey() {
        long now = System.nanoTime();
        long last = lastUnknownKeyRefresh.get();
        // Limits the rate: callers could invent key ids to flood user-service with requests.
        boolean due = now - last >= config.unknownKeyPause().toNanos();
        if (due && !stopped && lastUnknownKeyRefresh.compareAndSet(last, now)) {
            refresh();
        }
    }

    private Future<Void> refresh() {
        UpstreamInstance instance =
                upstreams
                        .of(Service.USER)
                        .roundRobin(roundRobinIndex.getAndIncrement())
                        .orElse(null);
        if (instance == null) {
            return Future.succeededFuture();
        }
        RequestOptions options =
                new RequestOptions()
                        .setMethod(HttpMethod.GET)
                        .setServer(instance.socket())
                        .setHost(instance.address().host())
                        .setPort(instance.address().port())
                        .setURI(PATH)
                        .setTimeout(TIMEOUT_MILLIS);
        return http.request(options)
                .compose(request -> request.send().compose(KeyRefresh::body))
                .compose(this::replace)
                .onSuccess(_ -> outage.succeeded())
                .onFailure(failure -> logFailure(instance, failure))
                .onFailure(failure -> recordFailedInstance(instance, failure));
    }

    /**
     * Stops waiting for the first keys once every user-service instance has failed with an error.
     * Timeouts do not count, because a slow instance may still answer.
     */
    private void recordFailedInstance(UpstreamInstance instance, Throwable failure) {
        boolean slow =
                failure instanceof TimeoutException || failure instanceof ConnectTimeoutException;
        if (keys.awaited() && !slow) {
            failedInstances.add(instance);
            if (failedInstances.containsAll(upstreams.of(Service.USER).instances())) {
                keys.stopWaiting();
            }
        }
    }

    private static Future<String> body(HttpClientResponse response) {
        return response.statusCode() == 200
                ? response.body().map(Object::toString)
                : Future.failedFuture("status " + response.statusCode());
    }

    private Future<Void> replace(String jwks) {
        try {
            keys.replace(jwks);
            return Future.succeededFuture();
        } catch (JoseException e) {
            return Future.failedFuture(e);
        }
    }

    private void logFailure(UpstreamInstance instance, Throwable failure) {
        if (!stopped) {
            String effect =
                    keys.loaded() ? "Using the last known keys" : "Requests with a token get 503";
            outage.failed("%s: %s. %s".formatted(instance.address(), failure.getMessage(), effect));
        }
    }
}
