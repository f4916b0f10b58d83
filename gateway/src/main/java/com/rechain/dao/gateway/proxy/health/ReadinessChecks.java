package com.rechain.dao.gateway.proxy.health;

import com.rechain.dao.gateway.proxy.upstream.Readiness;
import com.rechain.dao.gateway.proxy.upstream.UpstreamInstance;
import com.rechain.dao.gateway.proxy.upstream.Upstreams;
import com.rechain.dao.gateway.proxy.upstream.address.InstanceAddress;
import com.rechain.dao.gateway.request.route.Service;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** Periodically checks whether each instance is ready. Used on one event loop only. */
public final class ReadinessChecks {
    /** An unused instance is checked only once in this many rounds. */
    private static final int UNUSED_ROUNDS = 8;

    private final Vertx vertx;
    private final Upstreams upstreams;
    private final HealthConfig config;
    private final HttpClient http;
    private final Map<UpstreamInstance, Integer> failures = new WeakHashMap<>();
    private long rounds;
    private volatile boolean stopped;

    public ReadinessChecks(Vertx vertx, Upstreams upstreams, HealthConfig config) {
        this.vertx = vertx;
        this.upstreams = upstreams;
        this.config = config;
        this.http =
                vertx.createHttpClient(
                        new HttpClientOptions()
                                .setConnectTimeout((int) config.timeout().toMillis())
                                .setMaxPoolSize(1));
    }

    /** Starts the checks on the current event loop. */
    public void start() {
        checkAll();
    }

    public void stop() {
        stopped = true;
        http.close();
    }

    private void checkAll() {
        if (stopped) {
            return;
        }
        boolean withUnused = rounds++ % UNUSED_ROUNDS == 0;
        for (Service service : Service.values()) {
            for (UpstreamInstance instance : upstreams.of(service).instances()) {
                if (withUnused || !instance.isUnused() || failures.containsKey(instance)) {
                    check(instance);
                }
            }
        }
        // With jitter, so that several gateways do not check at the same time.
        long every = config.every().toMillis();
        long jitter = ThreadLocalRandom.current().nextLong(every / 10 + 1);
        vertx.setTimer(every + jitter, _ -> checkAll());
    }

    private void check(UpstreamInstance instance) {
        InstanceAddress address = instance.address();
        RequestOptions options =
                new RequestOptions()
                        .setMethod(HttpMethod.GET)
                        .setHost(address.healthHost())
                        .setPort(address.healthPort())
                        .setURI(address.healthPath())
                        .setTimeout(config.timeout().toMillis());
        http.request(options)
                .compose(request -> request.send().compose(ReadinessChecks::consume))
                .onSuccess(status -> responded(instance, status))
                .onFailure(_ -> failed(instance));
    }

    private static Future<Integer> consume(HttpClientResponse response) {
        return response.end().map(_ -> response.statusCode());
    }

    private void responded(UpstreamInstance instance, int status) {
        failures.remove(instance);
        instance.setReadiness(status == 200 ? Readiness.READY : Readiness.NOT_READY);
    }

    private void failed(UpstreamInstance instance) {
        int inARow = failures.merge(instance, 1, Integer::sum);
        if (inARow >= config.silences() || instance.readiness() == Readiness.UNKNOWN) {
            instance.setReadiness(Readiness.SILENT);
        }
    }
}
