package com.rechain.dao.gateway.proxy.forward.connection;

import com.rechain.dao.gateway.proxy.upstream.ResilienceConfig;
import com.rechain.dao.gateway.request.route.Traffic;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * The HTTP clients of one event loop with their pools of connections to the instances. There is one
 * client per kind of traffic, because their timeouts are different.
 */
public final class HttpClients {
    /**
     * Less than the idle timeout of the services, so that we rarely use a connection they close.
     */
    private static final long LONGEST_KEEP_ALIVE_SECONDS = 30;

    private static final int STREAM_BUFFER = 16 * 1024;

    private final Map<Traffic, HttpClient> clients = new EnumMap<>(Traffic.class);

    public HttpClients(Vertx vertx, DeadlineConfig deadlines, ResilienceConfig resilience) {
        for (Traffic traffic : Traffic.values()) {
            // The instance's limit is checked first, so no request ever waits for the pool.
            PoolOptions pool = new PoolOptions().setHttp1MaxSize(max(resilience, traffic));
            HttpClient client = vertx.createHttpClient(options(deadlines, traffic), pool);
            // A failed connection is reported to the request that uses it. Idle ones do not matter.
            client.connectionHandler(connection -> connection.exceptionHandler(_ -> {}));
            clients.put(traffic, client);
        }
    }

    public HttpClient of(Traffic traffic) {
        return Objects.requireNonNull(clients.get(traffic));
    }

    public void close() {
        clients.values().forEach(HttpClient::close);
    }

    private static int max(ResilienceConfig resilience, Traffic traffic) {
        return switch (traffic) {
            case PLAIN, BULK -> resilience.maxRequests();
            case UPLOAD -> resilience.maxUploads();
            case STREAM -> resilience.maxStreams();
        };
    }

    private static HttpClientOptions options(Traffic traffic) {
        HttpClientOptions options = new HttpClientOptions();
        // A small buffer keeps old events from piling up for a slow caller, because the service can
        // only skip events that it has not sent yet.
        return traffic == Traffic.STREAM ? options.setReceiveBufferSize(STREAM_BUFFER) : options;
    }

    static HttpClientOptions options(DeadlineConfig deadlines, Traffic traffic) {
        long responseMillis = deadlines.responseMillis(traffic) + 1_000;
        long readIdleMillis = deadlines.silenceMillis(traffic);
        // The read timeout counts from the last response, so the keep-alive must end early enough
        // to leave a pooled connection the full response time.
        long keepAliveSeconds =
                Math.min(LONGEST_KEEP_ALIVE_SECONDS, (readIdleMillis - responseMillis) / 1_000);
        return options(traffic)
                .setConnectTimeout((int) deadlines.connect().toMillis())
                .setKeepAlive(true)
                .setKeepAliveTimeout((int) keepAliveSeconds)
                .setPipelining(false)
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                .setReadIdleTimeout((int) readIdleMillis)
                .setMaxHeaderSize(64 * 1024)
                // Large chunks mean fewer writes to the caller.
                .setMaxChunkSize(64 * 1024)
                .setDecoderInitialBufferSize(512)
                .setTcpNoDelay(true);
    }
}
