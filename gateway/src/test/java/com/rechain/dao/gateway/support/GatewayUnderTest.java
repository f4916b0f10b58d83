package com.rechain.dao.gateway.support;

import com.rechain.dao.gateway.admission.auth.AuthConfig;
import com.rechain.dao.gateway.admission.rate.RateLimitsConfig;
import com.rechain.dao.gateway.content.cache.CacheConfig;
import com.rechain.dao.gateway.content.openapi.DocumentPages;
import com.rechain.dao.gateway.content.site.NewRelicConfig;
import com.rechain.dao.gateway.content.site.SafeAppConfig;
import com.rechain.dao.gateway.content.site.WebApp;
import com.rechain.dao.gateway.proxy.forward.connection.DeadlineConfig;
import com.rechain.dao.gateway.proxy.health.HealthConfig;
import com.rechain.dao.gateway.proxy.upstream.ResilienceConfig;
import com.rechain.dao.gateway.proxy.upstream.address.ServicesConfig;
import com.rechain.dao.gateway.request.http.ForwardedConfig;
import com.rechain.dao.gateway.request.http.LimitsConfig;
import com.rechain.dao.gateway.request.http.LocalPage;
import com.rechain.dao.gateway.runtime.server.Gateway;
import com.rechain.dao.gateway.runtime.server.GatewayConfig;
import com.rechain.dao.gateway.runtime.server.HttpConfig;
import com.rechain.dao.platform.brand.BrandConfig;
import com.rechain.dao.platform.telemetry.Tracing;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.util.concurrent.EventExecutor;
import io.smallrye.config.SmallRyeConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.redis.client.Redis;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A complete gateway on a free port, in front of the services that a test provides. */
public final class GatewayUnderTest implements AutoCloseable {
    public static final Vertx VERTX = Vertx.vertx();

    private static final AtomicInteger PORTS = new AtomicInteger();

    // Loading these takes longer than most tests.
    private static final Map<String, LocalPage> DOCUMENTS = Map.copyOf(DocumentPages.all());
    private static final WebApp PLAIN_APP = app(Map.of());

    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Gateway gateway;

    private GatewayUnderTest(
            Map<String, String> settings, @Nullable Redis redis, Consumer<HttpServerOptions> tls) {
        SmallRyeConfig config = Configs.of(settings);
        gateway =
                new Gateway(
                        VERTX,
                        config(config),
                        registry,
                        Tracing.off(),
                        DOCUMENTS,
                        settings.keySet().stream().anyMatch(name -> name.startsWith("dao.brand."))
                                ? app(settings)
                                : PLAIN_APP,
                        redis,
                        tls);
        await(gateway.start(2));
    }

    private static WebApp app(Map<String, String> settings) {
        return WebApp.load(Configs.of(settings).getConfigMapping(BrandConfig.class));
    }

    public static Builder builder() {
        return new Builder();
    }

    public Gateway gateway() {
        return gateway;
    }

    public MeterRegistry registry() {
        return registry;
    }

    public int port() {
        return gateway.port();
    }

    public URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port() + path);
    }

    /** Blocks all event loops until the returned latch is counted down. */
    public static CountDownLatch blockEventLoops() throws InterruptedException {
        CountDownLatch release = new CountDownLatch(1);
        List<EventExecutor> loops = new ArrayList<>();
        VERTX.nettyEventLoopGroup().forEach(loops::add);
        CountDownLatch held = new CountDownLatch(loops.size());
        for (EventExecutor loop : loops) {
            loop.execute(() -> {
                held.countDown();
                awaitQuietly(release);
            });
        }
        held.await();
        return release;
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Begins a request; {@code path} must begin with a slash. */
    public HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(uri(path));
    }

    public HttpResponse<String> get(String path, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = request(path);
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    public HttpResponse<String> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    public HttpClient http() {
        return http;
    }

    @Override
    public void close() {
        await(gateway.stop());
        http.shutdownNow();
    }

    public static <T> T await(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }

    private static GatewayConfig config(SmallRyeConfig config) {
        return new GatewayConfig(
                config.getConfigMapping(HttpConfig.class),
                config.getConfigMapping(LimitsConfig.class),
                config.getConfigMapping(RateLimitsConfig.class),
                config.getConfigMapping(ForwardedConfig.class),
                config.getConfigMapping(AuthConfig.class),
                config.getConfigMapping(ServicesConfig.class),
                config.getConfigMapping(ResilienceConfig.class),
                config.getConfigMapping(DeadlineConfig.class),
                config.getConfigMapping(CacheConfig.class),
                config.getConfigMapping(HealthConfig.class),
                config.getConfigMapping(NewRelicConfig.class),
                config.getConfigMapping(SafeAppConfig.class));
    }

    /** Sets the services and the configuration of a gateway. Services that are not set are down. */
    public static final class Builder {
        private final Map<String, String> settings = new HashMap<>();
        private @Nullable Redis redis;
        private Consumer<HttpServerOptions> tls = _ -> {};

        private Builder() {
            settings.putAll(ServicesDown.settings());
            set("http.host", "127.0.0.1");
            // A negative port means any free port. Gateways with the same number would share it.
            set("http.port", Integer.toString(PORTS.decrementAndGet()));
            set("health.every", "PT0.05S");
            set("auth.first-load-every", "PT0.05S");
            // Tests of the cache switch it on.
            set("cache.enabled", "false");
        }

        public Builder users(ScriptedService... instances) {
            return set("user-service", list(instances));
        }

        public Builder proposals(ScriptedService... instances) {
            return set("proposal-service", list(instances));
        }

        public Builder votings(ScriptedService... instances) {
            return set("voting-service", list(instances));
        }

        public Builder notifications(ScriptedService... instances) {
            return set("notification-service", list(instances));
        }

        public Builder medias(ScriptedService... instances) {
            return set("media-service", list(instances));
        }

        /** Lets {@code tls} configure the public server. */
        public Builder tls(Consumer<HttpServerOptions> tls) {
            this.tls = tls;
            return this;
        }

        /** Receives purges, and shares counts of requests, through {@code redis}. */
        public Builder redis(Redis redis) {
            this.redis = redis;
            return this;
        }

        /** Sets {@code dao.gateway.} + {@code name}. */
        public Builder set(String name, String value) {
            settings.put("dao.gateway." + name, value);
            return this;
        }

        /** Sets {@code dao.brand.} + {@code name}. */
        public Builder brand(String name, String value) {
            settings.put("dao.brand." + name, value);
            return this;
        }

        public GatewayUnderTest start() {
            return new GatewayUnderTest(settings, redis, tls);
        }

        private static String list(ScriptedService... instances) {
            List<ScriptedService> all = Stream.of(instances).toList();
            return all.stream().map(ScriptedService::entry).collect(Collectors.joining(","));
        }
    }
}
